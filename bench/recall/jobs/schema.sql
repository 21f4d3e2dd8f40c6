create table account (id int primary key, credit int not null, stock int not null);
insert into account values (1, 50, 8);

create table orders (
  id serial primary key,
  status text not null default 'open',
  title text not null default 'draft',
  slug text,
  revision int not null default 1,
  progress int not null default 0,
  stop_requested boolean not null default false,
  tries int not null default 0,
  due_at timestamptz default now(),
  failed_at timestamptz,
  finished_at timestamptz,
  stage int not null default 0,
  error text
);

create table outbox (id serial primary key, order_id int not null, tries int not null default 0, due_at timestamptz default now());
create table dead_letters (order_id int not null, reason text not null);
create table pages (order_id int not null, number int not null, content text, primary key (order_id, number));
