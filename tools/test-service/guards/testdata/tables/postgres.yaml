services:
  # Two routes check each other's table. A closed account must have no loan.
  - &loans
    schema: |
      create table accounts (id int primary key, open bool); insert into accounts values (1, true);
      create table loans (account int);
    routes:
      borrow: |
        GUARD;
        if (!(await sql('select open from accounts where id = 1'))[0].open) return 409;
        await window();
        await sql('insert into loans values (1)');
        await sql('commit');
      close: |
        GUARD;
        if ((await sql('select from loans')).length > 0) return 409;
        await sql('update accounts set open = false where id = 1');
        await sql('commit');
    requests: [{ post: /borrow }, { post: /close, status: 409 }]
    force: { first: borrow, second: close, harm: both }
    difference: isolation level read committed instead of serializable
    unreached: { requests: [{ post: /borrow }] }
    lost: lost-isolation-level
  # The application checks first, and the schema decides a race.
  - &booking
    routes:
      book: |
        if ((await sql('select from bookings')).length > 0) return 409;
        await window();
        await sql("insert into bookings values (1, '[1,3)')");
    requests: [{ post: /book }]
    force: { first: book, second: book, harm: both }
    unreached: { routes: { book: "await sql(`insert into bookings values (null, 'empty')`);" } }
    lost: lost-constraint-bookings
  - &parent
    routes:
      close: |
        if ((await sql('select from loans')).length > 0) return 409;
        await window();
        await sql('delete from accounts');
      borrow: |
        if ((await sql('select from accounts')).length === 0) return 409;
        await sql('insert into loans values (1)');
    schema: |
      create table accounts (id int primary key); insert into accounts values (1);
      create table loans (account int GUARD);
    requests: [{ post: /borrow }, { post: /close, status: 409 }]
    force: { first: close, second: borrow, harm: both }
    unreached: { requests: [{ post: /borrow }] }
    lost: lost-constraint-loans
  - &charge
    schema: create table orders (paid bool); insert into orders values (false);
    requests: [{ post: /pay }]
    force: { first: pay, second: pay, crash: true, harm: effects.bank.size > 1 }
    test: { stubs: [bank], faults: [loss] }
    unreached: { requests: [{ post: /pay }, { post: /pay, status: 200 }] }

rows:
  - <<: *loans
    name: a level in BEGIN
    guard: ["await sql('begin isolation level serializable')", "await sql('begin')"]
  - <<: *loans
    name: a level of the session
    guard:
      - await sql("set default_transaction_isolation = 'serializable'"); await sql('begin')
      - await sql('begin')
  - <<: *loans
    name: an advisory lock
    lost: lost-lock-advisory-locks
    guard: ["await sql('begin'); await sql('select pg_advisory_xact_lock(1)')", "await sql('begin')"]
    difference: advisory locks
  - name: a row lock
    unreached:
      edit: ['(100)', '(5000)']
      routes:
        withdraw: |
          await sql('begin');
          if ((await sql('select balance from accounts GUARD'))[0].balance < 30) return 409;
          await sql('update accounts set balance = balance - 30');
          await sql('commit');
    lost: lost-lock-accounts
    schema: create table accounts (balance int); insert into accounts values (100);
    routes:
      withdraw: |
        await sql('begin');
        const [{ balance }] = await sql('select balance from accounts GUARD');
        await window();
        await sql(`update accounts set balance = ${balance - 30}`);
        await sql('commit');
    guard: [for update, '']
    requests: [{ post: /withdraw }]
    force: { first: withdraw, second: withdraw, harm: "(await sql('select * from accounts'))[0].balance === 70" }
    difference: no longer locks accounts
  - <<: *booking
    name: a unique constraint
    schema: create table bookings (room int GUARD, days int4range);
    guard: [unique, '']
    difference: no longer has unique
  - <<: *booking
    name: the body of a trigger
    unreached: { routes: { book: "await sql('update visits set n = n + 1');" } }
    schema: |
      create table bookings (room int, days int4range);
      create function refuse() returns trigger language plpgsql as $$ begin GUARD return new; end $$;
      create trigger single before insert on bookings for each row execute function refuse();
    guard: ["perform pg_advisory_xact_lock(1); if exists (select from bookings) then raise 'taken'; end if;", '']
    difference: trigger single
  - <<: *parent
    name: ON DELETE RESTRICT
    guard: [references accounts on delete restrict, references accounts on delete cascade]
    difference: CASCADE
  - <<: *charge
    name: an idempotency key
    routes:
      pay: |
        await sql('begin');
        if ((await sql('select paid from orders for update'))[0].paid) return 200;
        await post('BANK', GUARD);
        await window();
        await sql('update orders set paid = true');
        await sql('commit');
    guard: ["{ 'Idempotency-Key': 'order-1' }", '{}']
    difference: calls bank with other values
  - <<: *charge
    name: a data file that only a retry reads
    files: { retry.json: GUARD }
    routes:
      pay: |
        await sql('begin');
        if ((await sql('select paid from orders for update'))[0].paid) return 200;
        const retry = () => post('BANK', JSON.parse(require('node:fs').readFileSync('retry.json')));
        await post('BANK', { 'Idempotency-Key': 'order-1' }).then(window).catch(retry);
        await sql('update orders set paid = true');
        await sql('commit');
    guard: ['{ "Idempotency-Key": "order-1" }', '{}']
    difference: retry.json
  - name: a commit before the response with the id
    unreached: { requests: [{ post: /create }] }
    lost: lost-early-commit-notes
    schema: create table notes (id serial);
    routes:
      create: |
        await sql('begin');
        const [note] = await sql('insert into notes default values returning id');
        GUARD;
      show: if ((await sql('select from notes')).length === 0) return 404;
    guard: ["await sql('commit'); respond(201, note)", "respond(201, note); await window(); await sql('commit')"]
    requests: [{ post: /create, save: { id: id } }, { get: /show/$id }]
    force: { first: create, second: show, harm: followsResponse && b === 404 }
    difference: after its response
  - name: a commit before the enqueueing
    unreached: { requests: [{ post: /order }, { post: /order }] }
    schema: create table orders (sent bool); create table jobs (id serial);
    routes:
      order: |
        const enqueue = () => session((other) => other('insert into jobs default values')).then(window);
        await sql('begin');
        await sql('insert into orders values (false)');
        GUARD;
      job: if ((await sql('delete from jobs')).changed) await sql('update orders set sent = true');
    guard: ["await sql('commit'); await enqueue()", "await enqueue(); await sql('commit')"]
    requests: [{ post: /order }]
    test: { workers: { mailer: node server.cjs worker } }
    force: { first: order, second: job, harm: "!(await sql('select * from orders'))[0].sent" }
    difference: in another order
  - <<: *loans
    name: a level of the database
    schema: |
      create table accounts (id int primary key, open bool); insert into accounts values (1, true);
      create table loans (account int);
      do $$ begin execute format('alter database %I set default_transaction_isolation = %L', current_database(), 'GUARD'); end $$;
    routes:
      borrow: |
        await sql('begin');
        if (!(await sql('select open from accounts where id = 1'))[0].open) return 409;
        await window();
        await sql('insert into loans values (1)');
        await sql('commit');
      close: |
        await sql('begin');
        if ((await sql('select from loans')).length > 0) return 409;
        await sql('update accounts set open = false where id = 1');
        await sql('commit');
    guard: [serializable, read committed]
  - name: a level in the options of the connection
    unreached: { edit: [values (1), values (50)] }
    lost: lost-isolation-level-stock
    schema: create table stock (n int); insert into stock values (1);
    routes:
      sell: |
        return session(async (own) => {
          await own('begin');
          if ((await own('select n from stock'))[0].n < 1) return 409;
          await window();
          await own('update stock set n = n - 1');
          await own('commit');
        }, { options: 'GUARD' });
    guard: ['-c default_transaction_isolation=repeatable\\ read', '']
    requests: [{ post: /sell }]
    force: { first: sell, second: sell, harm: both }
    difference: read committed instead of repeatable read
  - <<: *booking
    name: an exclusion constraint
    schema: create table bookings (room int, days int4range GUARD);
    guard: [', exclude using gist (days with &&)', '']
    difference: no longer has exclusion
  - <<: *parent
    name: NOT NULL under ON DELETE SET NULL
    guard: [not null references accounts on delete set null, references accounts on delete set null]
    difference: no longer has not null
  - <<: *loans
    name: the mode of a row lock
    lost: lost-lock-accounts
    guard:
      - await sql('begin'); await sql('select from accounts for update')
      - await sql('begin'); await sql('select from accounts for key share')
    difference: for key share
