/** The pairs of `jobs/patterns.mjs`. */
import { cpSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { stringify } from 'yaml';
import type { Pair, PairBench } from './pair.ts';

interface Pattern extends Pick<Pair, 'damage' | 'isHeldOut'> {
  /** The case that has the bug. */
  readonly only: string;
  /** The request that follows the order in the recording. */
  readonly next?: { readonly post: string; readonly status: number };
  readonly hasNoCall?: true;
}

const FAULT = { only: 'POST /orders with a fault' };
const during = (action: string, status = 200, job = 'the job'): Pick<Pattern, 'only' | 'next'> => ({
  only: `POST /orders/:id/${action} and ${job} of POST /orders`,
  next: { post: `/orders/$id/${action}`, status },
});

/** `isHeldOut` marks the patterns that the first version of the rules for jobs had not seen. */
export const JOB_PATTERNS: Readonly<Record<string, Pattern>> = {
  'idempotency-key': { ...FAULT, damage: ['/charges'] },
  'retry-limit': { ...FAULT, damage: ['/prints'] },
  'late-acknowledgement': { ...FAULT, damage: ['/mails'] },
  'dead-letter': { ...FAULT, damage: ['/mails'] },
  'transactional-enqueue': { only: 'POST /orders with a kill', damage: ['status'], hasNoCall: true },
  cancellation: { ...during('cancel', 409), damage: ['status is', 'credit'] },
  'stop-flag': { ...during('cancel', 409), damage: ['status is', 'stop_requested'] },
  'stale-object': { ...during('rename'), damage: ['title'] },
  progress: { ...during('cancel', 409), damage: ['status is', 'credit'], hasNoCall: true },
  deduplication: { ...during('rename'), damage: ['slug'], hasNoCall: true },
  backoff: { ...FAULT, damage: ['/prints'] },
  'numeric-status': { ...FAULT, damage: ['/prints'] },
  'end-time': { ...during('cancel', 409), damage: ['status is', 'credit'] },
  compensation: { ...during('cancel', 409), damage: ['credit'], isHeldOut: true },
  'unrecoverable-error': { ...FAULT, damage: ['/prints'], isHeldOut: true },
  fulfillment: { ...during('confirm'), damage: ['stock'], hasNoCall: true, isHeldOut: true },
  expiry: {
    ...during('confirm', 200, 'a late job'),
    damage: ['status is', 'credit', '409'],
    hasNoCall: true,
    isHeldOut: true,
  },
  removal: { ...during('erase'), damage: ['pages'], isHeldOut: true },
};

export function jobPair(name: string, { scratch, scan }: PairBench): Pair {
  const { only, next = [], hasNoCall, ...expected } = JOB_PATTERNS[name]!;
  const cwd = join(scratch, name);
  cpSync(new URL('jobs', import.meta.url), cwd, { recursive: true });
  symlinkSync(fileURLToPath(new URL('../../node_modules', import.meta.url)), join(cwd, 'node_modules'));
  const run = (version: string, flag: string): ReturnType<typeof scan> => {
    const file = {
      service: 'node main.mjs',
      workers: { worker: 'node main.mjs worker' },
      postgres: 'schema.sql',
      stubs: hasNoCall ? undefined : ['provider'],
      env: { PATTERN: name, VERSION: version },
      scan: { recording: [{ post: '/orders', save: { id: 'id' } }, next].flat() },
    };
    writeFileSync(join(cwd, 'quorate.yaml'), stringify(file));
    return scan(cwd, flag, '--seconds=900', '--threads=1');
  };
  return {
    name,
    ...expected,
    scanBug: () => run('buggy', `--only=${only}`),
    verifyFix: (id) => run('fixed', `--verify=${id}`),
  };
}
