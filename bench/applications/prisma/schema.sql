create table items (id text primary key);
create table imports (id text primary key, failed int not null);
