/**
 * The searches of the checker for known mistakes: for each that a protocol or a reference model lists, a request under
 * which it is found by a shortest path, and the same request for the form without the mistake, which is explored to the
 * end of its bounds.
 */
import { PROTOCOLS } from '../../protocols/catalogue.ts';
import type { AnyDefinition } from '../../protocols/definition.ts';
import type { PathSearch, Texts } from '../../protocols/kit/mistake.ts';
import { readSettings } from '../../protocols/settings.ts';
import { type CheckRequest, STANDARD_SEARCH, type Subject } from '../check-request.ts';
import { NO_FAULTS } from '../cluster/cluster-request.ts';
import { MODELS } from '../models/catalogue.ts';
import type { ModelDefinition, ModelMistake } from '../models/model-definition.ts';

export interface MistakeCheck {
  /** `raft/forgets-vote`, `static_raft/commit_earlier_terms` */
  readonly name: string;
  /** With the mistake. */
  readonly request: CheckRequest;
  /** The same without it. */
  readonly fixed: CheckRequest;
  /** The property that is broken first. */
  readonly breaks: string;
  /** Length of a shortest path, in steps. */
  readonly steps: number;
  /** Where that length was published for this model. */
  readonly published?: string;
  /** The right form has so many states that tests leave it to `npm run bench known-bug-checks`. */
  readonly isLarge?: boolean;
}

export const MISTAKE_CHECKS: readonly MistakeCheck[] = [
  ...MODELS.flatMap((model) => (model.mistakes ?? []).map((mistake) => checkOfModel(model, mistake))),
  ...PROTOCOLS.flatMap((definition) =>
    definition.variants.flatMap(({ name, breaks, check }) =>
      typeof check === 'object' ? [checkOf(definition, name, check, breaks)] : [],
    ),
  ),
];

/** Mistakes that this checker does not judge, and why. */
export const NOT_CHECKED: readonly { readonly name: string; readonly reason: string }[] = PROTOCOLS.flatMap(
  ({ name: protocol, variants }) =>
    variants.flatMap(({ name, check }) =>
      typeof check === 'string' ? [{ name: `${protocol}/${name}`, reason: check }] : [],
    ),
);

function checkOfModel({ name: model }: ModelDefinition, mistake: ModelMistake): MistakeCheck {
  const { config = {}, wrong, right = {}, ...rest } = mistake;
  const subject = (own: Texts): Subject => ({ kind: 'model', model, config: { ...config, ...own } });
  const name = `${model}/${Object.values(wrong).join('-')}`;
  return { name, request: requestOf(subject(wrong)), fixed: requestOf(subject(right)), ...rest };
}

function checkOf(definition: AnyDefinition, variant: string, check: PathSearch, breaks: string): MistakeCheck {
  const { settings = {}, right = {}, steps, isLarge = false, firstSteps } = check;
  const protocol = definition.name;
  const base = {
    protocol,
    nodes: check.nodes,
    network: check.network ?? 'unordered_non_duplicating',
    bounds: { attemptsMax: 1, ...check.bounds },
    faults: { ...NO_FAULTS, ...check.faults },
    operations: check.operations ?? [],
    judgesHistory: check.judgesHistory ?? false,
  } as const;
  const read = (given: Texts) => readSettings(protocol, definition.settings, given);
  return {
    name: `${protocol}/${variant}`,
    request: requestOf({ kind: 'protocol', cluster: { ...base, variant, settings: read(settings) } }, firstSteps),
    fixed: requestOf({ kind: 'protocol', cluster: { ...base, settings: read({ ...settings, ...right }) } }, firstSteps),
    breaks: check.breaks ?? breaks,
    steps,
    isLarge,
  };
}

function requestOf(subject: Subject, firstSteps: readonly string[] = []): CheckRequest {
  return { subject, search: STANDARD_SEARCH, properties: [], fairness: 'weak', firstSteps };
}
