create table bookings (
  guest text primary key,
  seat text not null,
  status text not null,
  deadline timestamptz not null,
  notified boolean not null
);
