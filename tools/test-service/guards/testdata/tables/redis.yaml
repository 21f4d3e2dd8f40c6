services:
  - &deposit
    requests: [{ post: /deposit }]
    force: { first: deposit, second: deposit, harm: "both && (await redis().get('balance')) === '10'" }

rows:
  - <<: *deposit
    name: a condition in a script
    unreached:
      routes:
        deposit: |
          const script = "GUARD return redis.call('incrby', KEYS[1], 10)";
          const balance = Number(await redis().get('balance'));
          if (balance > 5000 || !(await redis().eval(script, 1, 'balance', balance))) return 409;
    lost: lost-condition-balance
    routes:
      deposit: |
        const balance = Number(await redis().get('balance'));
        await window();
        const script = "GUARD return redis.call('set', KEYS[1], ARGV[1] + 10)";
        if (!(await redis().eval(script, 1, 'balance', balance))) return 409;
    guard: ["if (redis.call('get', KEYS[1]) or '0') ~= ARGV[1] then return end", '']
    difference: with another script
  - <<: *deposit
    name: a lock with SET NX
    unreached:
      edit: ["await redis().set('balance', balance + 10)", "if (balance < 5000) await redis().incrby('balance', 10)"]
    lost: lost-lock-lock
    routes:
      deposit: |
        if (!(await redis().set('lock', 1, 'PX', 30000, GUARD))) return 409;
        const balance = Number(await redis().get('balance'));
        await window();
        await redis().set('balance', balance + 10);
        await redis().del('lock');
    guard: ["'NX'", '']
    difference: writes lock
  - <<: *deposit
    name: WATCH
    unreached: { edit: ["set('balance', balance + 10)", "incrby('balance', 10)"] }
    lost: lost-lock-balance
    routes:
      deposit: |
        const own = redis().duplicate();
        GUARD;
        const balance = Number(await own.get('balance'));
        await window();
        const result = await own.multi().set('balance', balance + 10).exec();
        own.disconnect();
        if (!result) return 409;
    guard: ["await own.watch('balance')", '']
    difference: balance
