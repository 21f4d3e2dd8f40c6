# Six bugs between two services (model-labelled). BUG=0 selects the correct version of each.
common:
  services:
    trips: { run: node services.cjs, postgres: trips.sql }
    seats: { run: node services.cjs, postgres: seats.sql }
cases:
  # A failed call is assumed to have had no effect, so it is not compensated.
  missing-compensation: &booking
    actions: [{ post: /book, json: { id: t1 } }]
    finally:
      held without a trip: select id from seats.holds where active except select id from trips.trips where status = 'booked'
  # The compensation leaves no tombstone, so a delayed request takes effect after it.
  late-request: *booking
  # The callee counts a retried request twice.
  repeated-call:
    actions: [{ post: /upgrade, json: { id: t1 } }]
    never:
      charged twice: select from seats.fees having sum(amount) > 10
  # The caller checks the availability in one call, and takes the seat in another.
  check-then-act:
    actions: [{ post: /choose, json: { id: $ACTOR }, times: 2 }]
    never:
      booked without its seat: select id from trips.trips where status = 'seated' except select trip from seats.seats
  # The next step is retried only in memory, so a crash after the response loses it.
  volatile-step:
    workers: { relay: { run: node services.cjs relay, service: trips } }
    actions: [{ post: /request, json: { id: t1 } }]
    finally:
      accepted without a hold: select id from trips.trips where status = 'requested' except select id from seats.holds
  # Two updates reach the callee out of order, and it ignores their versions.
  stale-update:
    setup: [{ post: /book, json: { id: t1 } }]
    actions: [{ post: /rename, json: { id: t1, name: $ACTOR }, times: 2 }]
    finally:
      names differ: select t.name, h.name as copy from trips.trips t join seats.holds h using (id) where t.name <> h.name
