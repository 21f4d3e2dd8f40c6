/** Decides a question about survival, with the values that the model assumes. Each property is computed exactly. */

import { present } from '../../kernel/answer.ts';
import { type Budget, subBudget } from '../../kernel/budget.ts';
import { attempt, type Failure } from '../../kernel/failure.ts';
import { formatList } from '../../kernel/format.ts';
import { arg, text } from '../../kernel/text.ts';
import type { Requirement, VerdictStatus } from '../../kernel/verdict.ts';
import type { DeployedProduct } from '../deployment.ts';
import { requireModeledSettings } from '../ignored-settings.ts';
import { withBudget } from './budgeted-model.ts';
import { modelOf } from './build-model.ts';
import { currentState, statesOf } from './current-state.ts';
import { describeStructure } from './describe-structure.ts';
import { failuresToSurvive } from './further-losses.ts';
import { requirePlacement } from './placement-requirements.ts';
import { productChangeOf } from './product-change.ts';
import { type Property, propertiesOf, type SurvivalFindings } from './properties.ts';
import type { SurvivalRequest } from './request.ts';
import { requiredKinds } from './requirements.ts';
import { keepsWrites } from './write-loss.ts';

export interface Judgment {
  readonly status: VerdictStatus;
  readonly properties: readonly Property[];
  /** An unmet one rules out `holds`. With a violation, these are only the conditions of the placement and the product. */
  readonly requirements: readonly Requirement[];
}

/** A step limit keeps the readings of a request deterministic. */
const VERDICT_STEPS = 4_000_000;

/** Undefined if the product rejects the deployment. */
export function assumingVerdict(request: SurvivalRequest, budget: Budget): VerdictStatus | undefined {
  const result = attempt(() => {
    const steps = subBudget(budget, VERDICT_STEPS);
    const model = withBudget(modelOf(request), steps);
    const structure = describeStructure(model, undefined, steps);
    const kept = request.no_write_loss ? keepsWrites(request, model, structure) : undefined;
    return judge(request, { model, structure, now: currentState(model, request, steps), keepsWrites: kept }).status;
  });
  if (result.ok) return result.value;
  return needsMoreReplicas(result.failure) ? 'violated' : undefined;
}

/** True for settings with which requests fail although every node is up. */
export function needsMoreReplicas({ code, path }: Failure): boolean {
  return code === 'quorum/infeasible' && path === 'settings';
}

/** Any violated property decides the verdict. `further` are the properties that the caller adds. */
export function judge(
  request: SurvivalRequest,
  findings: SurvivalFindings,
  further: readonly Property[] = [],
): Judgment {
  const { model, now } = findings;
  const conditions = [
    ...requirePlacement(request, findings),
    ...requireCopies(request, findings),
    ...(model.product?.rules.requires ?? []),
  ];
  // An unmet condition can mean that the number of copies is only assumed.
  const properties = [...propertiesOf(request, findings), ...further].filter(
    ({ kind, holds }) => kind !== 'writes' || !holds || conditions.every(({ isMet }) => isMet),
  );
  if (properties.some(({ holds }) => holds === false))
    return { status: 'violated', properties, requirements: conditions };
  const asksAboutOutage =
    now !== undefined ||
    request.no_write_loss ||
    failuresToSurvive(request, findings) + requiredKinds(request).length > 0;
  const unmodeled =
    asksAboutOutage && productChangeOf(request) === undefined
      ? requireModeledSettings(request.product, quorumOutcomeOf(request))
      : [];
  const requirements = [requireDecided(properties), ...unmodeled, ...conditions];
  return { status: requirements.every(({ isMet }) => isMet) ? 'holds' : 'unknown', properties, requirements };
}

/** Returns everything in the model of the request that depends on the settings of its product. */
export function quorumOutcomeOf(request: SurvivalRequest): (product: DeployedProduct) => unknown {
  return (changed) => {
    const { product, ...rest } = modelOf({ ...request, product: changed });
    const { groups, guaranteedCopies, requires } = product?.rules ?? {};
    const { outageNote, extent } = product?.rulesWith(statesOf(rest.system, request)) ?? {};
    return [rest, groups, guaranteedCopies, requires?.map(({ isMet }) => isMet), outageNote, extent];
  };
}

function requireCopies(request: SurvivalRequest, { keepsWrites, model }: SurvivalFindings): Requirement[] {
  const missing = text`${arg('no_write_loss')} cannot be confirmed, because the model of ${request.product?.name ?? 'this system'} with these settings does not say how many copies an acknowledged write has`;
  const copies = { isMet: keepsWrites !== undefined, missing, remedy: 'look up that number in the manual' };
  return request.no_write_loss ? present([copies, model.product?.rules.flushesWrites]) : [];
}

function requireDecided(properties: readonly Property[]): Requirement {
  const undecided = properties.filter(({ holds }) => holds === undefined).map(({ name }) => name);
  return {
    isMet: undecided.length === 0,
    missing: `The computation stopped before deciding ${formatList(undecided)}`,
    remedy: text`raise ${arg('time_limit_ms')}, or analyze a smaller system`,
  };
}
