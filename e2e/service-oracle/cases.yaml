# Each case is part of a test file. An action is the path of a POST request, or a list of them; `check` is a `finally` check.
# A case uses PostgreSQL unless `stores` says otherwise.
buggy:
  overlap check in an INSERT:
    actions: [/book/ann/1/5, /book/bob/3/8]
    check: select from bookings having count(*) > 1
  invoice number from max:
    actions: [/invoice/ann, /invoice/bob]
    check: &duplicateNumber select number from invoices group by number having count(*) > 1
  claim through a subquery:
    actions: [/claim/ann, /claim/bob]
    check: select code from vouchers where owner is null
  seat limit with three actors:
    actions: [/takeSeat/ann, /takeSeat/bob, /takeSeat/eve]
    check: select from members having count(*) > 2
  write skew under repeatable read:
    actions: [/resign/ann, /resign/bob]
    check: &noAdmin select from accounts where is_admin having count(*) = 0
  deadlock of opposite transfers:
    actions: [/transfer/ann/bob, /transfer/bob/ann]
    check: select from accounts having sum(balance) <> 200
  read skew in a report:
    actions: [/transfer/ann/bob, /total]
    check: select body from quorate.responses where path = '/total' and body->>'result' <> '200'
  FOR UPDATE on a missing row:
    actions: [/tag/sale, /tag/sale]
    check: select from tags having count(*) <> 1
  recomputed counter:
    actions: [/join/ann, /join/bob]
    check: select size from teams where size <> (select count(*) from members)
  orphan without a foreign key:
    actions: [/join/ann, /disband]
    check: select team from members except select name from teams
  advisory lock after the snapshot:
    actions: [/startTrial/ann, /startTrial/ann]
    check: select from audit having count(*) > 1
  current user in a module variable:
    actions: [/viewAccount/ann, /viewAccount/bob]
    check: select who, what from audit where who <> what
  in-process mutex on two replicas:
    actions: [/depositUnderMutex/ann, /depositUnderMutex/ann]
    check: &lostDeposit select balance from accounts where name = 'ann' and balance <> 120
  request coalescing after a write:
    actions: [/addAndShow/ann, /coalescedBalance/ann]
    check: &staleRead select body from quorate.responses where path like '/add%' and body->>'result' <> '110'
  lost update in Promise.all:
    actions: [/depositAll/ann/bob/ann]
    check: *lostDeposit
  delete and insert in Promise.all:
    actions: [/replaceMembers/ann]
    check: select from members having count(*) = 0
  missing await:
    actions: [/addWithoutAwait/ann]
    check: *staleRead
  read-modify-write of a Redis value:
    stores: [redis]
    actions: [/addToCart/mug, /addToCart/pen]
    check: select value from quorate.redis where length(value) < 8
  WATCH on a shared connection:
    stores: [redis]
    actions: [/like, /like]
    check: select value from quorate.redis where value <> '2'
  room capacity with three actors:
    stores: [redis]
    actions: [/enterRoom/ann, /enterRoom/bob, /enterRoom/eve]
    check: &overCapacity select from quorate.responses where body->>'result' = 'true' having count(*) > 2
  reordered write-through:
    stores: [postgres, redis]
    actions: [/writeThrough/ann/1, /writeThrough/ann/2]
    check: &staleCache select value, balance from accounts join quorate.redis on key = name where value <> balance::text
  invalidation before the write:
    stores: [postgres, redis]
    actions: [/invalidateAndWrite/ann/1, /cachedBalance/ann]
    check: *staleCache
  counter flush loses an increment:
    stores: [postgres, redis]
    actions: [[/countView, /countView], /flushViews]
    check: select balance from accounts left join quorate.redis on key = 'views' where name = 'ann' and balance + coalesce(value::int, 0) <> 102
  release of another's lock with three actors:
    stores: [postgres, redis]
    actions: [/bill/ann, /bill/bob, /bill/eve]
    check: *duplicateNumber
  SUBSCRIBE after the check:
    stores: [redis]
    actions: [/finishExport, /awaitExport]
    check: &lostWakeup select path from quorate.responses where body->>'result' = 'timeout'
  LISTEN after the check:
    actions: [/pay, /awaitPayment]
    check: *lostWakeup
  PUBLISH before the commit:
    stores: [postgres, redis]
    workers: { subscriber: node services.mjs subscriber }
    actions: [/announce/ann]
    check: &skippedJob select name from jobs where state = 'new'
  poller with an id cursor:
    workers: { poller: node services.mjs cursorPoller }
    actions: [/enqueue/ann, /enqueue/bob]
    check: *skippedJob
  pollers with SKIP LOCKED in autocommit:
    workers: { poller: { run: node services.mjs autocommitPoller, times: 2 } }
    actions: [/enqueue/ann]
    check: &notRunOnce select name from jobs where (select count(*) from audit where what = id::text) <> 1
  poller runs a cancelled job:
    workers: { poller: node services.mjs plainPoller }
    actions: [[/enqueue/ann, /cancel]]
    check: select name from jobs, quorate.responses where state = 'done' and body->>'result' = '1'

correct:
  conditional UPDATE:
    actions: [/withdraw/ann, /withdraw/ann]
    check: select balance from accounts where name = 'ann' and balance <> 40
  serializable with a retry:
    actions: [/resign/ann/serializable, /resign/bob/serializable]
    check: *noAdmin
  in-process mutex on one replica:
    replicas: 1
    actions: [/depositUnderMutex/ann, /depositUnderMutex/ann]
    check: *lostDeposit
  increments in Promise.all:
    actions: [/addAll/ann/bob/ann]
    check: *lostDeposit
  INCR with three actors:
    stores: [redis]
    actions: [/takeTicket, /takeTicket, /takeTicket]
    check: *overCapacity
  pollers with SKIP LOCKED in a transaction:
    workers: { poller: { run: node services.mjs lockingPoller, times: 2 } }
    actions: [/enqueue/ann]
    check: *notRunOnce
