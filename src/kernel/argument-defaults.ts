/** Defaults for omitted arguments. The schemas document them, and results mention the defaults that mattered. */

/** Number of minimal quorums listed in a result. */
export const LISTED_QUORUMS_DEFAULT = 20;
/** Number of clients that retry concurrently. */
export const CLIENTS_DEFAULT = 100;
/** Fraction of capacity in use without retries. */
export const UTILIZATION_DEFAULT = 0.8;
