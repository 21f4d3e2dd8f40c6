/** Each session increments key 1 with a read and a write, so interleaved sessions lose an update. */
export default {
  reads: ['read'],
  *setup() {
    yield { type: 'write', key: 1, value: 0 };
  },
  *session({ sleep }) {
    const { value } = yield { type: 'read', key: 1 };
    yield sleep(300);
    yield { type: 'write', key: 1, value: value + 1 };
  },
  *final() {
    yield { type: 'read', key: 1 };
  },
  check({ final }) {
    const { value } = final[0].response;
    return value === 2 ? undefined : `the counter is ${value}`;
  },
};
