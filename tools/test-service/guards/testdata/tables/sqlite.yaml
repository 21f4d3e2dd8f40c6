rows:
  - name: a commit before the response
    unreached: { requests: [{ post: /remove }] }
    schema: create table notes (id int); insert into notes values (1);
    routes:
      remove: |
        await sql('begin');
        await sql('delete from notes');
        GUARD;
      show: if ((await sql('select id from notes')).length === 0) return 404;
    guard: ["await sql('commit'); respond(200)", "respond(200); await window(); await sql('commit')"]
    requests: [{ post: /remove }, { get: /show, status: 404 }]
    force: { first: remove, second: show, harm: followsResponse && b === 200 }
    difference: after its response
  - name: PRAGMA foreign_keys
    unreached: { requests: [{ post: /borrow }] }
    lost: lost-constraint-loans
    schema: |
      create table accounts (id int primary key); insert into accounts values (1);
      create table loans (account int references accounts);
    routes:
      close: |
        await sql('pragma foreign_keys = GUARD');
        if ((await sql('select * from loans')).length > 0) return 409;
        await window();
        await sql('delete from accounts');
      borrow: |
        await sql('pragma foreign_keys = GUARD');
        if ((await sql('select * from accounts')).length === 0) return 409;
        await sql('insert into loans values (1)');
    guard: ['on', 'off']
    requests: [{ post: /borrow }, { post: /close, status: 409 }]
    force: { first: close, second: borrow, harm: both }
    difference: foreign_keys = off instead of on
  - name: an upsert that adds
    unreached: { requests: [{ post: /add }, { post: /add }] }
    schema: create table totals (id int primary key, n int);
    routes:
      add: |
        const [{ n } = { n: 0 }] = await sql('select n from totals');
        await window();
        await sql(`insert into totals values (1, 5) on conflict (id) do update set n = GUARD`);
    guard: [n + 5, '${n + 5}']
    requests: [{ post: /add }]
    force: { first: add, second: add, harm: "(await sql('select n from totals'))[0].n === 5" }
    difference: writes totals without `n +`
  - name: BEGIN IMMEDIATE
    unreached: { edit: [values (1), values (50)] }
    lost: lost-transaction-stock
    schema: create table stock (n int); insert into stock values (1);
    routes:
      sell: |
        const control = GUARD;
        await control('begin immediate');
        if ((await sql('select n from stock'))[0].n < 1) return 409;
        await window();
        await sql('update stock set n = n - 1');
        await control('commit');
    guard: [sql, String]
    requests: [{ post: /sell }]
    force: { first: sell, second: sell, harm: both }
    difference: POST /sell now reads stock
  - name: a trigger that aborts
    unreached: { edit: [values (1), values (50)] }
    lost: lost-constraint-stock
    schema: create table stock (n int); insert into stock values (1); GUARD
    routes:
      sell: |
        if ((await sql('select n from stock'))[0].n < 1) return 409;
        await window();
        await sql('update stock set n = n - 1');
    guard: ["create trigger floor before update on stock when new.n < 0 begin select raise(abort, 'empty'); end;", '']
    requests: [{ post: /sell }]
    force: { first: sell, second: sell, harm: both }
    difference: no longer has trigger floor
