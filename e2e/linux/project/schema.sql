create table vouchers (code text primary key, amount integer not null, used boolean not null default false);
create table credits (id serial primary key, code text not null, amount integer not null);
insert into vouchers (code, amount) values ('WELCOME', 20);
