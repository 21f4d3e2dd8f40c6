common:
  service: python3 service.py
  sqlite: { path: app.db, schema: schema.sql }
  actions: [{ post: /, times: 2 }]
cases:
  # Two threads of one process read a balance and write it back.
  lost_update:
    env: { JOURNAL_MODE: delete }
    finally:
      wrong balance: select from accounts where id = 1 and balance <> 100 + 10 * (select count(*) from ledger)
  # Two processes find a seat free, and both book it.
  double_booking:
    replicas: separate
    never:
      booked twice: select from bookings having count(*) > 1
  # A deferred transaction cannot upgrade its stale snapshot, whatever the busy timeout.
  deferred_upgrade:
    finally:
      wrong balance: select from accounts where id = 1 and balance <> 100 + 10 * (select count(*) from ledger)
  # A transfer commits its debit and its credit separately.
  split_transfer:
    env: { JOURNAL_MODE: delete }
    actions: [{ post: / }]
    finally:
      money lost: select from accounts having sum(balance) <> 200
  # The handler logs SQLITE_BUSY, and reports success.
  swallowed_busy:
    actions: [{ post: / }]
    finally:
      order lost: select from quorate.responses where ok and not exists (select from outbox)
  # The relay marks a message as sent before it sends it.
  early_mark:
    workers: { relay: python3 service.py relay }
    stubs: [mail]
    actions: [{ post: / }]
    finally:
      never sent: select from outbox where not exists (select from quorate.calls)
