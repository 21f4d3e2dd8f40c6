/** The verdict of a model check. An exhaustive search without a violation holds only if it was not vacuous. */

import { Check } from '../../src/engines/model-checker/check.ts';
import { CLIENT_GUARD } from '../../src/engines/model-checker/cluster/client-guard.ts';
import type { ClusterRequest } from '../../src/engines/model-checker/cluster/cluster-request.ts';
import { modelNamed } from '../../src/engines/model-checker/models/catalog.ts';
import { addToAnswer } from '../../src/kernel/answer.ts';
import type { Budget, Exhaustion } from '../../src/kernel/budget.ts';
import { formatList } from '../../src/kernel/format.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { holdsIfExercised, type Requirement, unknown, type Verdict, violated } from '../../src/kernel/verdict.ts';
import type { NextCall } from '../../src/runtime/schemas/common-fields.ts';
import { checkAnswer, describeUnreached } from './answer.ts';
import { recordedSearch } from './variant-defaults.ts';

export function verdictOf(check: Check, budget: Budget): Verdict {
  const { statistics, properties, request } = check;
  const decided = properties.filter(
    ({ status }) => status === 'holds' || status === 'reached' || status === 'violated',
  );
  const evidence = {
    ...checkAnswer(check, stopOf(check, budget)?.reason),
    basis: request.search.order === 'random_walk' ? 'sampled' : 'exhaustive',
    exercised: { states: statistics.unique, properties: decided.length },
  } as const;
  if (check.finding !== undefined) return violated(evidence);
  // Properties that were not requested are listed in the result, but do not affect the verdict.
  if (!check.isExhaustive || properties.some(({ status }) => status === 'unknown')) {
    const bug = seededBugOf(check);
    return addToAnswer(unknown(evidence), { conditions: [bug && text`${bug.missing}: ${bug.remedy}.`] });
  }
  const verdict = holdsIfExercised({
    ...evidence,
    requires: [
      {
        isMet: decided.length > 0 || properties.some(({ status }) => status === 'never_reached'),
        missing: 'No property was checked',
        remedy: text`pass ${arg('properties')}, or name built-in properties in ${arg('only')}`,
      },
      ...bugManifested(check, budget),
      progressWasMade(check),
      ...requestedStatesReached(check),
      ...networkFaultsPossible(check),
    ],
    unused: [],
  });
  return verdict.verdict === 'holds' ? addToAnswer(verdict, { conditions: [describeUnreached(check)] }) : verdict;
}

/** The limit that ended the search, if one did. */
export function stopOf({ termination, livenessTimedOut }: Check, budget: Budget): Partial<Exhaustion> | undefined {
  if (termination === undefined || livenessTimedOut) return budget.exhausted;
  return termination.kind === 'stopped' ? { reason: termination.reason } : undefined;
}

/** The search found no violation, so a seeded bug counts as exercised only if a property excluded by `only` fails. */
function bugManifested(check: Check, budget: Budget): Requirement[] {
  const { subject, only, ...request } = check.request;
  const bug = seededBugOf(check);
  if (bug === undefined) return [];
  if (only === undefined) return [{ ...bug, isMet: false }];
  const search = { ...request.search, continueAfterViolation: false };
  const control = new Check({ ...request, subject, search, properties: [] });
  control.run(budget);
  return [{ ...bug, isMet: control.finding !== undefined }];
}

type Shortfall = Omit<Requirement, 'isMet'> & { readonly trigger?: Omit<NextCall, 'purpose'> };

export function seededBugCalls(check: Check): NextCall[] {
  const trigger = seededBugOf(check)?.trigger;
  return trigger === undefined ? [] : [{ purpose: 'Trigger the bug', ...trigger }];
}

/** Advice for a search that missed its seeded bug. Undefined if the subject has no seeded bug. */
function seededBugOf(check: Check): Shortfall | undefined {
  const { subject } = check.request;
  return subject.kind === 'protocol' ? variantOf(subject.cluster, check) : modelBugOf(subject.model, subject.config);
}

const FAULT_NAMES = [
  ['crashes', 'crashes', 'a crash'],
  ['diskLosses', 'disk_losses', 'a disk loss'],
  ['losses', 'losses', 'a lost message'],
  ['partitions', 'partitions', 'a partition'],
] as const;

function variantOf({ protocol, variant, faults }: ClusterRequest, { subject }: Check): Shortfall | undefined {
  if (variant === undefined) return undefined;
  const input = { protocol, variant };
  const recorded = recordedSearch(input);
  const missing = `The bug ${variant} did not manifest in ${subject.title}`;
  if (recorded === undefined)
    return { missing, remedy: 'the simulator finds it', trigger: { tool: 'run_simulation', arguments: input } };
  const lacking = FAULT_NAMES.find(([kind, argument]) => faults[kind] === 0 && (recorded.faults?.[argument] ?? 0) > 0);
  if (lacking === undefined)
    return {
      missing,
      remedy: 'widen the bounds, or use bounds known to trigger it',
      trigger: { tool: 'check_model', arguments: input },
    };
  const [, argument, fault] = lacking;
  return {
    missing: `The bug ${variant} needs ${fault}, and the bounds allow none`,
    remedy: text`set ${arg(`faults.${argument}`, recorded.faults?.[argument])}`,
  };
}

/**
 * A reference model selects its bug with the setting `mistake`, or with the setting that distinguishes a recorded buggy
 * configuration from the correct one.
 */
function modelBugOf(model: string, config: Readonly<Record<string, string>>): Shortfall | undefined {
  for (const { config: shared, buggy, correct = {} } of modelNamed(model).seededBugs ?? []) {
    const selecting = Object.entries(buggy).filter(([name, value]) => correct[name] !== value);
    if (!selecting.every(([name, value]) => config[name] === value)) continue;
    return {
      missing: `The bug ${selecting.map(([, value]) => value).join(', ')} did not manifest in this configuration`,
      remedy: 'use a configuration that triggers it',
      trigger: { tool: 'check_model', arguments: { model, config: { ...shared, ...buggy } } },
    };
  }
  if ((config.mistake ?? 'none') === 'none') return undefined;
  return {
    missing: `The bug ${config.mistake} did not manifest in this configuration`,
    remedy: 'choose a larger configuration',
  };
}

/** Safety holds vacuously if no client gets a response or, without clients, if no `sometimes` property is reached. */
function progressWasMade({ subject, explorer, request }: Check): Requirement {
  const remedy =
    request.subject.kind === 'protocol'
      ? text`raise ${arg('bounds.max_term')}, ${arg('bounds.timeouts')} or ${arg('bounds.late_steps')}, and check the operation kinds`
      : 'choose a larger configuration';
  const guards = subject.system.properties
    .filter(({ kind, name }) => kind === 'sometimes' && subject.ownProperties.includes(name))
    .map(({ name }) => name);
  if (subject.guards.includes(CLIENT_GUARD))
    return {
      isMet: explorer.reached.includes(CLIENT_GUARD),
      missing: 'No client operation was acknowledged in any explored state',
      remedy,
    };
  if (guards.length === 0) return { isMet: explorer.statistics.unique > 1, missing: 'No step was possible', remedy };
  return {
    isMet: guards.some((name) => explorer.reached.includes(name)),
    missing: `No explored state satisfies ${formatList(guards.map(quoted), 'or')}`,
    remedy,
  };
}

/** A user-defined or explicitly selected `sometimes` property must be reached; it is not just a vacuity guard. */
function requestedStatesReached({ properties, subject, request }: Check): Requirement[] {
  return properties
    .filter(({ name }) => request.only?.includes(name) === true || !subject.ownProperties.includes(name))
    .map(({ name, status }) => ({
      isMet: status !== 'never_reached',
      missing: `No explored state satisfies ${quoted(name)}`,
      remedy: 'widen the bounds if it should be reachable, or state its negation as an invariant',
    }));
}

function networkFaultsPossible({ request, subject }: Check): Requirement[] {
  if (request.subject.kind !== 'protocol') return [];
  const { losses, partitions } = request.subject.cluster.faults;
  return [
    {
      isMet: losses + partitions === 0 || (subject.definition?.nodeNames(subject.config).length ?? 0) > 1,
      missing: 'A single node sends no messages, so losses and partitions have no effect',
      remedy: 'use at least 2 nodes',
    },
  ];
}

function quoted(name: string): string {
  return `"${name}"`;
}
