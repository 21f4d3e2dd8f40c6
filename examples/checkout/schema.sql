create table purchases (id serial primary key, paid boolean not null default false);
create table tickets (id serial primary key, purchase int not null references purchases);
