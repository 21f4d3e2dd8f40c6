/**
 * A model-checking case for each seeded bug of a protocol or reference model: a request that finds the bug by a
 * shortest path, and the same request for the correct version, which is explored exhaustively.
 */
import { PROTOCOLS } from '../../protocols/catalog.ts';
import type { AnyDefinition } from '../../protocols/definition.ts';
import type { ModelCheckSearch, SettingStrings } from '../../protocols/kit/seeded-bug.ts';
import { readSettings } from '../../protocols/settings.ts';
import { type CheckRequest, DEFAULT_SEARCH, type Subject } from '../check-request.ts';
import { NO_FAULTS } from '../cluster/cluster-request.ts';
import { MODELS } from '../models/catalog.ts';
import type { ModelDefinition, ModelBug } from '../models/model-definition.ts';

export interface SeededBugCheck {
  /** `raft/forgets-vote`, `static_raft/commit_earlier_terms` */
  readonly name: string;
  /** The request with the bug. */
  readonly request: CheckRequest;
  /** The same request without the bug. */
  readonly fixed: CheckRequest;
  /** The first property that is violated. */
  readonly violates: string;
  /** Length of the shortest counterexample, in steps. */
  readonly steps: number;
  /** The publication that reports this length for this model. */
  readonly published?: string;
  /** The correct version has too many states for the tests; `npm run bench known-bug-checks` covers it. */
  readonly isLarge?: boolean;
}

export const SEEDED_BUG_CHECKS: readonly SeededBugCheck[] = [
  ...MODELS.flatMap((model) => (model.seededBugs ?? []).map((bug) => checkOfModel(model, bug))),
  ...PROTOCOLS.flatMap((definition) =>
    definition.variants.flatMap(({ name, violates, check }) =>
      typeof check === 'object' ? [checkOf(definition, name, check, violates)] : [],
    ),
  ),
];

/** The seeded bugs that the model checker does not cover, with the reason. */
export const NOT_CHECKED: readonly { readonly name: string; readonly reason: string }[] = PROTOCOLS.flatMap(
  ({ name: protocol, variants }) =>
    variants.flatMap(({ name, check }) =>
      typeof check === 'string' ? [{ name: `${protocol}/${name}`, reason: check }] : [],
    ),
);

function checkOfModel({ name: model }: ModelDefinition, bug: ModelBug): SeededBugCheck {
  const { config = {}, buggy, correct = {}, violates, ...rest } = bug;
  const subject = (overrides: SettingStrings): Subject => ({ kind: 'model', model, config: { ...config, ...overrides } });
  const name = `${model}/${Object.values(buggy).join('-')}`;
  return { name, request: requestOf(subject(buggy)), fixed: requestOf(subject(correct)), violates, ...rest };
}

function checkOf(definition: AnyDefinition, variant: string, check: ModelCheckSearch, violates: string): SeededBugCheck {
  const { settings = {}, correctSettings = {}, steps, isLarge = false, firstSteps } = check;
  const protocol = definition.name;
  const base = {
    protocol,
    nodes: check.nodes,
    network: check.network ?? 'unordered_non_duplicating',
    bounds: { attemptsMax: 1, ...check.bounds },
    faults: { ...NO_FAULTS, ...check.faults },
    operations: check.operations ?? [],
    checksHistory: check.checksHistory ?? false,
  } as const;
  const read = (values: SettingStrings) => readSettings(protocol, definition.settings, values);
  return {
    name: `${protocol}/${variant}`,
    request: requestOf({ kind: 'protocol', cluster: { ...base, variant, settings: read(settings) } }, firstSteps),
    fixed: requestOf({ kind: 'protocol', cluster: { ...base, settings: read({ ...settings, ...correctSettings }) } }, firstSteps),
    violates: check.violates ?? violates,
    steps,
    isLarge,
  };
}

function requestOf(subject: Subject, firstSteps: readonly string[] = []): CheckRequest {
  return { subject, search: DEFAULT_SEARCH, properties: [], fairness: 'weak', firstSteps };
}
