// Common patterns of background jobs, on a queue in PostgreSQL. Each has one bug, unless VERSION is `fixed`.
import { atomically, query, send } from './clients.mjs';

const isFixed = process.env.VERSION === 'fixed';
const TRIES_MAX = 2;
const LEASE = "tries = tries + 1, due_at = now() + interval '15 seconds'";
const ACTIVE = "status in ('open', 'active')";
const REFUND = 'update account set credit = credit + 5';

export const ROUTES = {
  create: () =>
    query('with debit as (update account set credit = credit - 5) insert into orders default values returning id'),
  cancel: (id) => close(id, 'cancelled', REFUND),
  rename: (id) => query("update orders set title = 'final' where id = $1 returning id", [id]),
};

/** Only the first caller closes the order and runs `consequence`. */
function close(id, status, consequence) {
  return atomically(async (run) => {
    const order = await run(`update orders set status = $2 where id = $1 and ${ACTIVE} returning id`, [id, status]);
    if (order && consequence) await run(consequence);
    return order;
  });
}

/** Returns a poll that leases the oldest due row and handles it. */
function consumer(table, assignments, condition, handle) {
  const next = `select id from ${table} where ${condition} and due_at <= now() order by id limit 1 for update skip locked`;
  return async () => {
    const row = await query(`update ${table} set ${assignments} where id = (${next}) returning *`);
    if (row) await handle(row);
  };
}

const onOrder = (handle) => consumer('orders', `status = 'active', ${LEASE}`, ACTIVE, handle);
const onMessage = (handle) => consumer('outbox', LEASE, 'true', handle);
const update = (id, assignments, ...values) =>
  query(`update orders set ${assignments} where id = $1 returning *`, [id, ...values]);
const finish = (id) => update(id, "status = 'done', due_at = null");
const acknowledge = (id, run = query) => run('delete from outbox where id = $1', [id]);
const enqueue = async (run) => {
  const order = await run('insert into orders default values returning id');
  await run('insert into outbox (order_id) values ($1)', [order.id]);
  return order;
};

async function fulfill(id) {
  const take = 'update account set stock = stock - 1';
  if (isFixed) await close(id, 'done', take);
  else if (await query(`select id from orders where id = $1 and ${ACTIVE}`, [id])) {
    await update(id, "status = 'done'");
    await query(take);
  }
  return { id };
}

export const PATTERNS = {
  // The bug sends another key in each attempt.
  'idempotency-key': {
    work: onOrder(async ({ id, tries }) => {
      const error = await send('/charges', id, isFixed ? undefined : `${id}/${tries}`);
      await (error ? update(id, 'error = $2', error) : finish(id));
    }),
  },
  // The bug stores the error, but completes the order.
  'retry-limit': {
    work: onOrder(async ({ id, tries }) => {
      const error = await send('/prints', id);
      if (!error) return finish(id);
      await update(id, 'error = $2', error);
      return tries >= TRIES_MAX && (isFixed ? close(id, 'failed', REFUND) : finish(id));
    }),
  },
  // The bug acknowledges the message before its call.
  'late-acknowledgement': {
    create: () => atomically(enqueue),
    work: onMessage(async ({ id, order_id: order }) => {
      if (!isFixed) await acknowledge(id);
      if (!(await send('/mails', order)) && isFixed) await acknowledge(id);
    }),
  },
  // The bug drops the message after its last attempt.
  'dead-letter': {
    create: () => atomically(enqueue),
    work: onMessage(async ({ id, order_id: order, tries }) => {
      const error = await send('/mails', order);
      if (error && tries < TRIES_MAX) return;
      await atomically(async (run) => {
        if (error && isFixed) await run('insert into dead_letters values ($1, $2)', [order, error]);
        await acknowledge(id, run);
      });
    }),
  },
  // The bug commits the order and its message separately.
  'transactional-enqueue': {
    create: () => (isFixed ? atomically(enqueue) : enqueue(query)),
    work: onMessage(({ id, order_id: order }) => finish(order).then(() => acknowledge(id))),
  },
  // The bug completes an order that has been refunded.
  cancellation: {
    work: onOrder(async ({ id }) => {
      if (await send('/prints', id)) return;
      await (isFixed ? close(id, 'done').then(() => update(id, 'due_at = null')) : finish(id));
    }),
  },
  // The bug reads the flag only when the job begins.
  'stop-flag': {
    cancel: (id) => query(`update orders set stop_requested = true where id = $1 and ${ACTIVE} returning id`, [id]),
    work: onOrder(async ({ id, stop_requested: isStopped }) => {
      if (!isStopped && (await send('/prints', id))) return;
      const condition = isFixed ? 'stop_requested' : isStopped;
      await update(id, `due_at = null, status = case when ${condition} then 'cancelled' else 'done' end`);
    }),
  },
  // The bug saves the whole row as the job has loaded it.
  'stale-object': {
    work: onOrder(async ({ id, title }) => {
      if (await send('/prints', id)) return;
      await (isFixed ? finish(id) : update(id, "status = 'done', due_at = null, title = $2", title));
    }),
  },
  // The bug reports its progress together with a status, which revives a cancelled order.
  progress: {
    work: onOrder(async ({ id, progress }) => {
      for (let page = progress + 1; page <= 2; page++) {
        await query('insert into pages values ($1, $2) on conflict do nothing', [id, page]);
        const { status } = await update(id, isFixed ? 'progress = $2' : "progress = $2, status = 'active'", page);
        if (status !== 'active') return;
      }
      await close(id, 'done');
    }),
  },
  // All edits share one job. The bug also drops an edit that arrives while that job runs.
  deduplication: {
    rename: (id) => update(id, "title = 'final', revision = revision + 1, status = 'open', due_at = now()"),
    work: onOrder(({ id, title, revision }) =>
      query(
        `update orders set slug = $2, status = 'done', due_at = null where id = $1 and revision ${isFixed ? '=' : '>='} $3`,
        [id, title.toUpperCase(), revision],
      ),
    ),
  },
  // A failed attempt waits in a status of its own. The poll of the bug omits that status.
  backoff: {
    work: consumer('orders', `status = 'active', ${LEASE}`, isFixed ? "status <> 'done'" : ACTIVE, async ({ id }) => {
      const error = await send('/prints', id);
      await (error ? update(id, "status = 'retry', due_at = now() + interval '30 seconds'") : finish(id));
    }),
  },
  // The stages are 0 (open), 1 (active), 2 (done) and 3 (failed). The bug completes an order after an error.
  'numeric-status': {
    work: consumer('orders', `stage = 1, ${LEASE}`, 'stage < 2', async ({ id }) => {
      const error = await send('/prints', id);
      await update(id, 'stage = $2, finished_at = now()', error && isFixed ? 3 : 2);
    }),
  },
  // The job stamps its end, also on a cancelled order. The bug overwrites the cancellation too.
  'end-time': {
    work: onOrder(async ({ id }) => {
      if (await send('/prints', id)) return;
      const status = isFixed ? "case status when 'active' then 'done' else status end" : "'done'";
      await update(id, `finished_at = now(), due_at = null, status = ${status}`);
    }),
  },
  // The job voids the label of an order that was cancelled meanwhile. The bug also refunds it a second time.
  compensation: {
    work: onOrder(async ({ id }) => {
      if (await send('/labels', id)) return;
      if (!(await close(id, 'done'))) {
        await send('/voids', id);
        if (!isFixed) await query(REFUND);
      }
      await update(id, 'due_at = null');
    }),
  },
  // The job is not retried after an error. The bug only ends its lease, so that it looks active forever.
  'unrecoverable-error': {
    work: onOrder(async ({ id }) => {
      const error = await send('/prints', id);
      if (!error) return finish(id);
      return isFixed ? update(id, 'due_at = null, failed_at = now(), error = $2', error) : update(id, 'due_at = null');
    }),
  },
  // The landing page and the job both fulfill the order. The bug checks and acts in separate steps.
  fulfillment: { confirm: fulfill, work: onOrder(({ id }) => fulfill(id)) },
  // A delayed job refunds an order that is not confirmed in time. The bug misses a confirmation during that job.
  expiry: {
    create: () => query("insert into orders (due_at) values (now() + interval '2 minutes') returning id"),
    confirm: (id) => close(id, 'done'),
    work: consumer('orders', LEASE, ACTIVE, ({ id }) =>
      isFixed ? close(id, 'expired', REFUND) : update(id, "status = 'expired'").then(() => query(REFUND)),
    ),
  },
  // The bug stores the result of an order that has been erased.
  removal: {
    erase: (id) =>
      atomically(async (run) => {
        const order = await run('delete from orders where id = $1 returning id', [id]);
        await run('delete from pages where order_id = $1', [id]);
        return order;
      }),
    work: onOrder(async ({ id, title }) => {
      if (await send('/prints', id)) return;
      await atomically(async (run) => {
        const order = await run("update orders set status = 'done' where id = $1 returning id", [id]);
        if (order || !isFixed) await run('insert into pages values ($1, 1, $2)', [id, title]);
      });
    }),
  },
};
