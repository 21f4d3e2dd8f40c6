/** Fetches a period from all stores at once into a folder. A store that fails costs only its own exports. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fail } from '../../kernel/failure.ts';
import { formatList } from '../../kernel/format.ts';
import { formatThousands } from '../../kernel/format-time.ts';
import type { FetchOptions, FetchRequest, StoreResult } from '../../kernel/telemetry.ts';
import { failOnEmptyScope } from './empty-scope.ts';
import { isLogStore, useStore } from './open-store.ts';
import type { SourceConfig, SourcesConfig } from './sources-schema.ts';
import { type Job, type StoreError, someOf, sumOf } from './store.ts';

interface Outcome {
  readonly result: StoreResult;
  readonly error: StoreError | undefined;
  /** The services of the scope that its exports name. */
  readonly services: ReadonlySet<string>;
}

export async function fetchPeriod(
  config: SourcesConfig,
  request: FetchRequest,
  options: FetchOptions,
  folder: string,
): Promise<readonly StoreResult[]> {
  const { scope } = request;
  if (scope.namespace === undefined && scope.services === undefined)
    return failOnEmptyScope(config, request, options, []);
  const stores = Object.entries(config.sources);
  const bytes = new Map<string, number>();
  const bytesMax = 1e6 * sumOf(stores.map(([, source]) => source.max_megabytes));
  const pending = new Set(stores.map(([name]) => name));
  const report = (): void => {
    const done = sumOf([...bytes.values()]);
    if (pending.size > 0)
      options.progress(done, bytesMax, `fetching from ${someOf([...pending])}: ${(done / 1e6).toFixed(1)} MB in all`);
  };
  const start = (name: string, source: SourceConfig, hasLogs: Job['hasLogs']): Promise<Outcome> =>
    fetchStore(name, source, { ...request, hasLogs }, folder, {
      ...options,
      onBytes: (own) => {
        bytes.set(name, own);
        report();
      },
    }).finally(() => {
      pending.delete(name);
      report();
    });
  const ofLogs = new Map(
    stores
      .filter(([, source]) => isLogStore(source))
      .map(([name, source]) => [name, start(name, source, async () => true)]),
  );
  const hasLogs = async (): Promise<boolean> =>
    (await Promise.all(ofLogs.values())).some(({ result }) => result.fetched !== '');
  const outcomes = await Promise.all(stores.map(([name, source]) => ofLogs.get(name) ?? start(name, source, hasLogs)));
  if (options.signal.aborted) fail('call/cancelled', { message: 'the fetch was canceled', nextStep: 'Run it again.' });
  const results = outcomes.map(({ result }) => result);
  if (results.every(({ fetched }) => fetched === '')) {
    const failed = outcomes.flatMap(({ result, error }) => (error === undefined ? [] : [{ name: result.name, error }]));
    if (failed.length < stores.length) return failOnEmptyScope(config, request, options, results);
    return fail('source/unavailable', {
      message: `nothing could be fetched. ${failed.map(({ name, error }) => `${name}: ${error.message}`).join('; ')}`,
      nextStep: `${[...new Set(failed.map(({ error }) => error.repair))].join(' ')} \`quorate doctor\` tests each store.`,
    });
  }
  // A wrong tenant, a wrong label and a misspelled service all get a successful reply.
  const unknown = (scope.services ?? []).filter((name) => outcomes.every(({ services }) => !services.has(name)));
  return results.map((result) => {
    if (result.gaps.length > 0) return result;
    if (result.fetched === '') return { ...result, gaps: ['everything (it has nothing for this scope and period)'] };
    return unknown.length === 0 ? result : { ...result, gaps: [`the service ${someOf(unknown)} (no store has it)`] };
  });
}

async function fetchStore(
  name: string,
  source: SourceConfig,
  request: FetchRequest & Pick<Job, 'hasLogs'>,
  folder: string,
  options: Parameters<typeof useStore>[1],
): Promise<Outcome> {
  const [gaps, notes, services] = [new Set<string>(), new Set<string>(), new Set<string>()];
  const counts = new Map<string, number>();
  let sample: string | undefined;
  const job: Job = {
    ...request,
    write: async (nameOf, lines, [count, unit]) => {
      if (lines.length === 0) return;
      await writeFile(join(folder, nameOf(name)), blocksOf(lines), { mode: 0o600 });
      counts.set(unit, (counts.get(unit) ?? 0) + count);
      for (const service of request.scope.services ?? [])
        if (lines.some((line) => line.includes(service))) services.add(service);
    },
    gap: (what) => void gaps.add(what),
    note: (sentence) => void notes.add(sentence),
    sampled: (sentence) => {
      sample = sentence;
    },
  };
  const { bytes, requests, error } = await useStore(source, options, (store) => store.fetch(job));
  if (error !== undefined) gaps.add(`${counts.size === 0 ? 'everything' : 'the rest'} (${error.message})`);
  const amounts = [...counts].map(
    ([unit, count]) => `${formatThousands(count)} ${unit}${count === 1 || unit.endsWith('s') ? '' : 's'}`,
  );
  const result = {
    name,
    kind: source.kind,
    fetched: formatList(amounts),
    bytes,
    requests,
    gaps: [...gaps],
    sample,
    notes: [...notes],
  };
  return { result, error, services };
}

const BLOCK_LINES = 1000;

function* blocksOf(lines: readonly string[]): Generator<string> {
  for (let at = 0; at < lines.length; at += BLOCK_LINES) yield `${lines.slice(at, at + BLOCK_LINES).join('\n')}\n`;
}
