/**
 * The arguments of `check_model` that a given subject or search leaves without effect.
 */
import type { IgnoredArgument, IsGiven } from '../../kernel/ignored-arguments.ts';
import { prepareSubject } from '../subject.ts';
import { checkRequestFrom } from './request.ts';
import type { ModelCheckToolRequest } from './schema.ts';
import { withVariantDefaults } from './variant-defaults.ts';

const CLUSTER_ARGUMENTS = [
  ...['max_term', 'messages_per_link', 'timeouts', 'late_steps', 'attempts'].map((name) => `bounds.${name}`),
  'network',
  'skip_idle_deliveries',
];

export function ignoredByCheck(input: ModelCheckToolRequest, isGiven: IsGiven): IgnoredArgument[] {
  // A continued check refuses other arguments, and a list of names checks nothing.
  if (input.continue !== undefined || [input.protocol, input.model, input.variant].includes('list')) return [];
  const ignored: IgnoredArgument[] = [];
  const ignore = (paths: readonly string[], reason: string): void =>
    void ignored.push(...paths.map((path) => ({ path, reason })));
  if (input.model !== undefined) ignore(CLUSTER_ARGUMENTS, 'a reference model is bounded by its config');
  if ((input.sweep?.length ?? 0) > 0) ignore(['include'], 'a sweep draws no page');
  if (input.search !== 'random_walk') ignore(['walks', 'seed'], 'only search=random_walk is random');
  if (!['bounds.max_term', 'fairness', 'symmetry'].some(isGiven)) return ignored;

  const { system, definition, title, ownProperties } = prepareSubject(
    checkRequestFrom(withVariantDefaults(input).input),
  );
  const describe = definition?.protocol.describe;
  if (describe !== undefined && describe.term === undefined && describe.round === undefined)
    ignore(['bounds.max_term'], `${title} has no terms, views or ballots`);
  if (input.symmetry && system.canonicalise === undefined)
    ignore(['symmetry'], 'this configuration declares no symmetry');
  const checksLiveness = system.properties.some(
    ({ kind, name }) =>
      (kind === 'eventually' || kind === 'leads_to') &&
      (definition === undefined || input.only !== undefined || !ownProperties.includes(name)),
  );
  if (!checksLiveness) ignore(['fairness'], 'no liveness property was checked');
  return ignored;
}
