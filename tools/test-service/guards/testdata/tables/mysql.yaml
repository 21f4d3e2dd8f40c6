services:
  - &stock
    schema: create table stock (id int primary key, n int); insert into stock values (1, 1);
    requests: [{ post: /sell }]
    force: { first: sell, second: sell, harm: both }
    unreached: { edit: ['(1, 1)', '(1, 50)'] }
    lost: lost-constraint-stock
  - &checked-sale
    <<: *stock
    routes:
      sell: |
        if ((await sql('select n from stock'))[0].n < 1) return 409;
        await window();
        await sql('update stock set n = n - 1');

rows:
  - <<: *stock
    name: a conditional update
    lost: lost-condition-stock
    routes:
      sell: |
        if ((await sql('select n from stock'))[0].n < 1) return 409;
        await window();
        if (!(await sql('update stock set n = n - 1 GUARD')).changed) return 409;
    guard: [where n > 0, '']
    difference: without `where n > ?`
  - <<: *stock
    name: a level for the next transaction
    lost: lost-isolation-level-stock
    routes:
      sell: |
        await sql('set transaction isolation level GUARD');
        await sql('begin');
        if ((await sql('select n from stock'))[0].n < 1) return 409;
        await window();
        await sql('update stock set n = n - 1');
        await sql('commit');
    guard: [serializable, read committed]
    test: { allow_errors: [deadlock] }
    difference: isolation level read committed instead of serializable
  - <<: *checked-sale
    name: a check constraint
    schema: create table stock (id int primary key, n int GUARD); insert into stock values (1, 1);
    guard: [check (n >= 0), '']
    difference: no longer has check
  - name: a transaction around two writes
    unreached: { test: { faults: [] } }
    lost: lost-transaction-accounts
    schema: create table accounts (id int primary key, n int); insert into accounts values (1, 100), (2, 0);
    routes:
      move: |
        const control = GUARD;
        await control('begin');
        await sql('select n from accounts where id = 1 for update');
        await sql('update accounts set n = n - 10 where id = 1');
        await window();
        await sql('update accounts set n = n + 10 where id = 2');
        await control('commit');
    guard: [sql, String]
    requests: [{ post: /move }]
    test: { faults: [kill] }
    force: { first: move, second: move, crash: true, harm: "(await sql('select sum(n) s from accounts'))[0].s < 100" }
    difference: outside a transaction
  - <<: *checked-sale
    name: an unsigned column
    schema: create table stock (id int primary key, n int GUARD); insert into stock values (1, 1);
    guard: [unsigned, '']
    difference: unsigned
  - name: ON UPDATE RESTRICT
    unreached: { requests: [{ post: /sign }] }
    lost: lost-constraint-contracts
    schema: |
      create table plans (price int primary key); insert into plans values (10);
      create table contracts (price int, foreign key (price) references plans (price) on update GUARD);
    routes:
      raise: |
        if ((await sql('select * from contracts')).length > 0) return 409;
        await window();
        await sql('update plans set price = 20');
      sign: await sql('insert into contracts values (10)');
    guard: [restrict, cascade]
    requests: [{ post: /sign }, { post: /raise, status: 409 }]
    force: { first: raise, second: sign, harm: both }
    difference: CASCADE
