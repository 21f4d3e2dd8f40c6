/**
 * Options of a test whose subject runs on the real clock, such as a gRPC deadline. A busy machine can delay one attempt,
 * whereas a deterministic bug fails every attempt. A race may not, so the run lists each test that passed on a retry.
 */
export const REAL_TIME = { retry: 4 } as const;
