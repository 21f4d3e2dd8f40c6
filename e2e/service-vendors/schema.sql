create table orders (id text primary key, status text not null default 'reserved', intent text);
create table events (id text primary key);
create table shipments (order_id text not null);
