create table trips (id text primary key, status text, name text default '', version int default 0, pending boolean default false);
