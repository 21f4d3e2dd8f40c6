service: ./payouts serve
workers: { payer: { run: ./payouts work, times: 2 } }
postgres: ./payouts migrate
stubs: [bank]
actions:
  seller: { put: /payouts/p1, json: { amount: 50 }, times: 2 }
never:
  paid twice: select body from quorate.calls where not replayed group by body having count(*) > 1
  recorded twice: select payout_id from ledger_entries group by payout_id having count(*) > 1
finally:
  never paid: select id, status from payouts where status <> 'paid'
