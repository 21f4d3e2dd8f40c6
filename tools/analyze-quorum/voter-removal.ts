/** Decides whether an answer depends on the failures being simultaneous, for a product that removes failed voters. */
import { replicationPremises } from '../../src/catalog/products/catalog.ts';
import { majorityOf, voters } from '../../src/catalog/products/voting.ts';
import type { OutageFindings } from '../../src/deployment/survival/further-losses.ts';
import { requiredFailures } from '../../src/deployment/survival/requirements.ts';
import { type Fact, withRelease } from '../../src/kernel/fact.ts';
import type { QuorumRequest } from './schema.ts';

/** Returns the product's fact if it might survive, one at a time, the failures that stop it in this answer. */
export function voterRemovalOf(request: QuorumRequest, findings: OutageFindings): Fact | undefined {
  const { product } = request;
  const members = findings.model.product?.members;
  if (product?.voterRemoval === undefined || members === undefined) return undefined;
  const { fact, votersMin, disabledBy = '' } = product.voterRemoval;
  if (Number(product.stated[disabledBy]?.value ?? 0) !== 0) return undefined;
  const voting = voters(members);
  const down = voting.filter(({ name }) => findings.now?.down.includes(name)).length;
  // A product with an election apart from its data replicas removes only the voters.
  const fatalMin = findings.model.product?.rules.quorumGroup === undefined ? 2 : Math.ceil(voting.length / 2);
  const couldSurvive = (failures: number): boolean =>
    failures >= fatalMin && voting.length > votersMin && voting.length - failures >= majorityOf(votersMin);
  return fatalFailures(request, findings, down).some(couldSurvive)
    ? withRelease([fact], product.versions)[0]
    : undefined;
}

export function premisesOf(request: QuorumRequest, findings: OutageFindings): Fact[] | undefined {
  const premises = replicationPremises(request.product?.id);
  const removal = voterRemovalOf(request, findings);
  return removal === undefined ? premises : [...(premises ?? []), removal];
}

/** The numbers of failed voters that the answer reports as an outage or as an unmet requirement. */
function fatalFailures(request: QuorumRequest, { now, structure }: OutageFindings, down: number): number[] {
  const { failure_tolerance: total = 0 } = request;
  const unmet = total > (structure.failure_tolerance ?? total) ? [total] : [];
  if (now === undefined) return unmet;
  if (!now.reads || !now.writes) return [...unmet, down];
  const further = Math.max(1, requiredFailures(request));
  return (now.further_failures ?? further) < further ? [...unmet, down + further] : unmet;
}
