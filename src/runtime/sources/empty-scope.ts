/** Lists the scopes that exist, for a call whose own scope has nothing. */
import { closestName } from '../../kernel/closest-name.ts';
import { defined } from '../../kernel/defined.ts';
import { fail } from '../../kernel/failure.ts';
import type { FetchOptions, FetchRequest, StoreResult } from '../../kernel/telemetry.ts';
import { arg, text } from '../../kernel/text.ts';
import { useStore } from './open-store.ts';
import type { SourcesConfig } from './sources-schema.ts';
import { isoOf, someOf } from './store.ts';

const LISTING_MS = 8000;
const LISTED_MAX = 40;

/** `results` is empty if the scope names nothing. */
export async function failOnEmptyScope(
  { sources }: SourcesConfig,
  { scope, period }: FetchRequest,
  { limitMs, signal }: FetchOptions,
  results: readonly StoreResult[],
): Promise<never> {
  const options = { limitMs: Math.min(limitMs / 2, LISTING_MS), signal };
  const listings = await Promise.all(
    Object.entries(sources).map(async ([name, source]) => {
      const [gap] = results.find((result) => result.name === name)?.gaps ?? [];
      const { value, error } = await useStore(source, options, (store) => store.scopes(period));
      return {
        ...value,
        problem: gap === undefined ? error && `${name}: ${error.message}.` : `Not fetched from ${name}: ${gap}.`,
      };
    }),
  );
  const [namespaces, services] = (['namespaces', 'services'] as const).map((kind) =>
    [...new Set(listings.flatMap((listing) => listing[kind] ?? []))].filter(Boolean).sort(),
  ) as [string[], string[]];
  const otherOf = (given: string | undefined, names: readonly string[]): string | undefined =>
    given === undefined || names.includes(given) ? undefined : closestName(given, names);
  const suggestion = otherOf(scope.namespace, namespaces) ?? otherOf(scope.services?.[0], services);
  const [from, until] = [period.fromMs, period.untilMs].map((ms) => isoOf(ms).slice(0, 19).replace('T', ' '));
  const problems = listings.flatMap(({ problem }) => problem ?? []).join(' ');
  const namespace = otherOf(scope.namespace, namespaces) ?? namespaces.find((each) => !/^(?:default|kube-)/.test(each));
  const service = otherOf(scope.services?.[0], services) ?? services[0];
  const example =
    namespace === undefined ? service && arg('scope.services', [service]) : arg('scope.namespace', namespace);
  return fail('source/empty_scope', {
    message:
      results.length === 0
        ? 'the scope names no namespace or service'
        : `no store gave anything for this scope from ${from} to ${until} UTC`,
    path: 'scope',
    ...defined({ received: results.length === 0 ? undefined : JSON.stringify(scope).slice(0, 200), suggestion }),
    expected: `a namespace (${someOf(namespaces, LISTED_MAX) || 'none was found'}) or services (${someOf(services, LISTED_MAX) || 'none was found'})`,
    nextStep: example
      ? text`${problems}${problems && ' '}Check the period, which is in UTC, or name another scope, such as ${example}.`
      : `${problems}${problems && ' '}Check the period, which is in UTC. \`quorate doctor\` tests the tenant and the fields of each store.`,
  });
}
