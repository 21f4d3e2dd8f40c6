/** Maximum number of events, operations or log lines on a page. */
export const PAGE_EVENTS_MAX = 100_000;
