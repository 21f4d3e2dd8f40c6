/** Defaults for omitted arguments. The schemas document them, and results mention the defaults that mattered. */

/** Number of minimal quorums listed in a result. */
export const QUORUMS_LISTED = 20;
/** Number of clients that retry concurrently. */
export const CLIENTS_ASSUMED = 100;
/** Fraction of capacity in use without retries. */
export const UTILIZATION_ASSUMED = 0.8;
