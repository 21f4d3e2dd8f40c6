rows:
  - name: a unique index
    unreached: { edit: ["mail: 'a'", 'mail: crypto.randomUUID()'] }
    lost: lost-constraint-users
    routes:
      start: "await mongo().collection('users').createIndex({ mail: 1 }, { unique: GUARD });"
      join: |
        if (await mongo().collection('users').findOne({ mail: 'a' })) return 409;
        await window();
        await mongo().collection('users').insertOne({ mail: 'a' });
    guard: ['true', 'false']
    requests: [{ post: /join }]
    force: { first: join, second: join, harm: both }
    difference: no longer has unique mail_1
  - name: a version in the filter
    unreached: { edit: ['n: 1', 'n: 50'] }
    lost: lost-condition-stock
    routes:
      start: &stock "await mongo().collection('stock').updateOne({ _id: 1 }, { $setOnInsert: { n: 1 } }, { upsert: true });"
      sell: |
        const { n } = await mongo().collection('stock').findOne();
        if (n < 1) return 409;
        await window();
        if (!(await mongo().collection('stock').updateOne(GUARD, { $inc: { n: -1 } })).matchedCount) return 409;
    guard: ['{ _id: 1, n }', '{ _id: 1 }']
    requests: [{ post: /sell }]
    force: { first: sell, second: sell, harm: both }
    difference: writes stock
  - name: a transaction
    unreached: { edit: ['n: 1', 'n: 50'] }
    lost: lost-transaction-stock
    routes:
      start: *stock
      sell: |
        const own = mongo().client.startSession();
        const options = GUARD;
        own.startTransaction();
        try {
          if ((await mongo().collection('stock').findOne({}, options)).n < 1) return 409;
          await window();
          await mongo().collection('stock').updateOne({}, { $inc: { n: -1 } }, options);
          await own.commitTransaction();
        } finally {
          await own.endSession();
        }
    guard: ['{ session: own }', '{}']
    requests: [{ post: /sell }]
    force: { first: sell, second: sell, harm: both }
    difference: outside a transaction
