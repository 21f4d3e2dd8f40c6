create table users (name text primary key, balance int not null default 0);
create table events (id int primary key, seats int not null, price int not null);
create table orders (id serial primary key, buyer text, event int, price int, refunded boolean not null default false);
create table vouchers (code text primary key, amount int not null, used boolean not null default false);
create table reviews (event int, author text, stars int, primary key (event, author));
create table holds (id serial primary key, event int, expires_at timestamptz);
create table exports (id serial primary key, done boolean not null default false);
insert into events values (1, 5, 20), (2, 50, 10);
insert into vouchers values ('WELCOME', 10), ('SPRING', 5);
