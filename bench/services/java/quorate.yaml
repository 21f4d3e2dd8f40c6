service: java -XX:TieredStopAtLevel=1 -cp 'target/classes:target/dependency/*' Bookings serve
workers:
  sweeper: java -XX:TieredStopAtLevel=1 -cp 'target/classes:target/dependency/*' Bookings sweep
postgres: schema.sql
redis: true
stubs: [mail]
actions:
  ann: { steps: [{ post: /hold/ann/12A }, { post: /confirm/ann }] }
  bob: { steps: [{ post: /hold/bob/12A }, { post: /confirm/bob }] }
never:
  booked twice: select seat from bookings where status <> 'expired' group by seat having count(*) > 1
  confirmed after expiry: select guest from bookings join quorate.calls on path = '/expired/' || guest where bookings.status = 'confirmed'
finally:
  leaked lock: select key from quorate.redis where ttl_ms is null
  still held: select guest from bookings where status = 'held'
