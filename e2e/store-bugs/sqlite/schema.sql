create table accounts (id integer primary key, balance integer not null);
create table ledger (id integer primary key, amount integer not null);
create table bookings (id integer primary key, seat text not null);
create table outbox (id integer primary key, sent integer not null default 0);
insert into accounts values (1, 100), (2, 100);
