create table notes (id serial primary key, likes int not null default 0);
create table tokens (id serial primary key, expires_at timestamptz not null);
