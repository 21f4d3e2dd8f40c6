// A job queue. Stateless gateways retry requests at a broker, which leases jobs to workers and compacts its log.
import { INDETERMINATE, openLog, REJECTED, rpc, serve, uniqueId } from './runtime.mjs';

const VISIBILITY_MS = 1_000;
const ATTEMPTS = 3;
const RECORDS_PER_SNAPSHOT = 16;

serve(({ role, roles }) => (role === 'gateway' ? gateway(roles.broker[0]) : broker()));

function gateway(brokerId) {
  async function forward(body) {
    const request = uniqueId();
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      const response = await rpc(brokerId, { ...body, request });
      if (response !== undefined) return response;
    }
    return INDETERMINATE;
  }
  return { submit: forward, claim: forward, complete: forward };
}

function broker() {
  let jobs = [];
  let responses = {};
  let records = 0;
  const log = openLog(apply);
  for (const job of jobs) if (job.receipt !== undefined) expireLater(job);

  function apply({ op, request, response, id, payload, snapshot }) {
    if (op === 'snapshot') ({ jobs, responses } = snapshot);
    else responses[request] = response;
    if (op === 'submit') jobs.push({ id, payload });
    if (op === 'claim') for (const job of jobs) if (job.id === id) job.receipt = request;
    if (op === 'complete') jobs = jobs.filter((job) => job.id !== id);
  }

  function expireLater(job) {
    setTimeout(() => delete job.receipt, VISIBILITY_MS);
  }

  /** Executes each request once, however often a gateway sends it. */
  const once = (decide) => (body) => {
    const { request } = body;
    if (request in responses) return responses[request];
    const record = { request, response: {}, ...decide(body) };
    log.append(record);
    if (++records % RECORDS_PER_SNAPSHOT === 0) log.rewrite([{ op: 'snapshot', snapshot: { jobs, responses } }]);
    return record.response;
  };

  return {
    submit: once(({ payload }) => ({ op: 'submit', id: uniqueId(), payload })),
    claim: once(({ request }) => {
      const job = jobs.find(({ receipt }) => receipt === undefined);
      if (job === undefined) return {};
      expireLater(job);
      return { op: 'claim', id: job.id, response: { job: job.id, payload: job.payload, receipt: request } };
    }),
    complete: once(({ job: id, receipt }) => {
      const job = jobs.find((each) => each.id === id);
      return job?.receipt === receipt ? { op: 'complete', id } : { response: REJECTED };
    }),
  };
}
