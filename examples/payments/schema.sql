create table payments (key text primary key, amount int not null);
create table outbox (id serial primary key, key text not null references payments, sent boolean not null default false);
