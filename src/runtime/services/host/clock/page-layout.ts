/** The layout of the file that quorate shares with preload.c, and the build of that library. Every field is an int64. */
import { PRELOAD_SOURCES } from './preload-sources.generated.ts';

/** The clocks are real while `monotonic` is 0. */
export const HEADER = fields('monotonic', 'wall_offset', 'moves_used', 'timers_used');
/** A timer is free if `thread` is 0, and disarmed if `deadline` is 0. */
export const TIMER = fields('thread', 'kind', 'deadline');
/** A ring buffer maps the real time of each move of the clock to the new time of day. */
export const MOVE = fields('real', 'wall');
export const KINDS = ['LONG_WAIT', 'BRIEF_WAIT', 'STORE_WAIT', 'ALARM'] as const;
export const TIMERS_MAX = 4_096;
export const MOVES_MAX = 2 ** 18;
/** The number of actors whose time of day can be ahead. */
export const LEADS_MAX = 256;
/** A wait of at most this length is a runtime's way to yield. */
export const BRIEF_MS = 2;

const PAGE_HEADER = `
enum { ${KINDS.join()} };
enum { TIMERS_MAX = ${TIMERS_MAX}, MOVES_MAX = ${MOVES_MAX}, LEADS_MAX = ${LEADS_MAX}, BRIEF_MS = ${BRIEF_MS} };
struct page {
  ${HEADER.declaration}
  struct timer { ${TIMER.declaration} } timers[TIMERS_MAX];
  struct { ${MOVE.declaration} } moves[MOVES_MAX];
  int64_t leads[LEADS_MAX];
};
`;

export const PRELOAD = {
  name: 'clock',
  sources: { ...PRELOAD_SOURCES, 'page.h': PAGE_HEADER },
  args: ['-shared', '-fPIC', 'preload.c', '-ldl', '-lpthread'],
};

type Struct<Name extends string> = Readonly<Record<Name | 'bytes', number> & { declaration: string }>;

/** Returns the offset of each field. */
function fields<Name extends string>(...names: Name[]): Struct<Name> {
  const offsets = Object.fromEntries(names.map((name, index) => [name, 8 * index]));
  return { ...offsets, bytes: 8 * names.length, declaration: `int64_t ${names.join()};` } as Struct<Name>;
}
