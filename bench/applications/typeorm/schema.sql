create table users (id int primary key);
create table "query-result-cache" (id serial primary key, identifier text, time bigint, duration int, query text, result text);
