create table reservations (order_id text primary key, item int, active boolean not null);
