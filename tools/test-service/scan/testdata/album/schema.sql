create table users (name text primary key, password text, token text, verified int default 0);
create table sessions (id text primary key, name text, csrf text);
create table photos (owner text, title text, digest text);
create table totals (photos int, likes int);
create table reports (text text);
insert into totals values (0, 0);
