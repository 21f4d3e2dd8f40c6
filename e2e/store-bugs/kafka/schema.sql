create table payments (id text primary key, sent boolean not null default false);
create table inbox (id text primary key);
create table credits (payment text not null);
