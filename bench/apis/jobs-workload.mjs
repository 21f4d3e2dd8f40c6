// Producers submit jobs, and workers claim and complete them. Every job must be completed exactly once.
export const property = 'exactly-once completion';

export function* session({ id, random, sleep }) {
  if (random.chance(0.5)) {
    yield { type: 'submit', payload: id };
    return;
  }
  const claim = yield { type: 'claim' };
  if (claim.job === undefined) return;
  if (random.chance(0.3)) yield sleep(random.int(0, 2_000));
  yield { type: 'complete', ...claim };
}

export function* final({ sleep }) {
  // A delayed claim can lease a job once more, so the drain outlasts several visibility timeouts.
  for (let round = 0; round < 3; round++) {
    yield sleep(1_500);
    for (let claim = yield { type: 'claim' }; claim.job !== undefined; claim = yield { type: 'claim' })
      yield { type: 'complete', ...claim };
  }
}

export function check({ history }) {
  for (const submit of history.filter(({ type }) => type === 'submit')) {
    const { payload } = submit.request;
    const attempts = history.filter(({ type, request }) => type === 'complete' && request.payload === payload);
    const done = attempts.filter(({ outcome }) => outcome === 'ok');
    if (done.length > 1) return { message: `job ${payload} was completed twice`, operation: done[1] };
    if (submit.outcome === 'failed' && done.length > 0)
      return { message: `job ${payload} ran although it was refused`, operation: submit };
    if (submit.outcome === 'ok' && attempts.every(({ outcome }) => outcome === 'failed'))
      return { message: `job ${payload} was lost`, operation: submit };
  }
}
