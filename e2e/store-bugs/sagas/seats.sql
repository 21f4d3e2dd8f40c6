create table holds (id text primary key, active boolean, name text default '', version int default 0);
create table fees (key text unique, amount int);
create table seats (trip text);
insert into seats values (null);
