/**
 * What the product behind a solution keeps, by its own rules for acknowledgements, failovers and reads. The name of a
 * protocol cannot tell: Patroni with etcd elects its leader by consensus, and still loses commits in a failover.
 */

import { settingsOf, systemNamed, systemsNamedIn } from '../../../src/catalog/products/catalogue.ts';
import type { Known } from '../../../src/catalog/products/system.ts';
import { hazardsOf, losesAnsweredWrites } from '../../../src/engines/consistency/guarantees/hazards.ts';
import { judgeSetUp } from '../../../src/engines/consistency/guarantees/judge-set-up.ts';
import { completeSetUp, type SetUp } from '../../../src/engines/consistency/guarantees/set-up.ts';
import { isSatisfied } from '../../../src/engines/quorum/expressions/expression.ts';
import type { ClaimKind } from '../../../src/runtime/schemas/claim.ts';
import type { DistributedProblem } from '../../../src/runtime/schemas/problem.ts';

export interface ProductFact {
  /** `Patroni` */
  readonly title: string;
  readonly holds: boolean;
  readonly because: string;
  /**
   * Whether this decides: the problem names the product, so that its settings are known, and the solution runs it. With
   * `system: etcd`, a solution by gossip is still one by gossip.
   */
  readonly decides: boolean;
}

type Product = Known<'replication'>;
type Kept = Pick<ProductFact, 'holds' | 'because'>;

const REPLICAS_ASSUMED = 3;

/** The worst fact about the products that are meant; undefined where none is, or where nothing is known of it. */
export function productFact(
  kind: ClaimKind,
  protocol: string,
  problem: DistributedProblem,
  replicas = problem.nodes ?? REPLICAS_ASSUMED,
): ProductFact | undefined {
  const { system, settings = {} } = problem;
  const isGiven = system !== undefined;
  const named = systemsNamedIn(protocol, 'replication');
  const products = isGiven ? [systemNamed(system, 'replication')] : named;
  const isNamed = ({ id }: Product): boolean => named.some((each) => each.id === id);
  const facts = products.flatMap((product): ProductFact[] => {
    const kept = keeps(kind, product, isGiven ? settings : {}, replicas);
    return kept === undefined ? [] : [{ title: product.title, decides: isGiven && isNamed(product), ...kept }];
  });
  return facts.find(({ holds }) => !holds) ?? facts[0];
}

function keeps(
  kind: ClaimKind,
  product: Product,
  given: NonNullable<DistributedProblem['settings']>,
  replicas: number,
): Kept | undefined {
  const settings = settingsOf(product, given);
  const replicated = product.consistency?.(settings, replicas);
  if (replicated === undefined) return kind === 'loses_nothing' ? hasSecondCopy(product, given, replicas) : undefined;
  const setUp = completeSetUp({ ...replicated, replicas });
  if (kind === 'linearizable') return isLinearizable(setUp);
  return kind === 'loses_nothing' ? losesNothing(setUp) : undefined;
}

function isLinearizable(setUp: SetUp): Kept {
  const broken = judgeSetUp(setUp).violates.find(({ model }) => model === 'linearizable');
  return { holds: broken === undefined, because: broken?.because ?? 'reads return the last acknowledged write' };
}

function losesNothing(setUp: SetUp): Kept {
  const overtaken = hazardsOf(setUp).find(({ losesOwnWrites }) => losesOwnWrites === true);
  if (overtaken !== undefined) return { holds: false, because: overtaken.because };
  return losesAnsweredWrites(setUp)
    ? { holds: false, because: 'a failover loses acknowledged writes that have not reached the new leader' }
    : { holds: true, because: 'the next leader has every acknowledged write' };
}

/** Of a log without registers only this is decided: more copies help, and are not enough by themselves. */
function hasSecondCopy(
  product: Product,
  given: NonNullable<DistributedProblem['settings']>,
  replicas: number,
): Kept | undefined {
  const members = Array.from({ length: replicas }, (_, index) => ({
    index,
    votes: 1,
    holdsData: true,
    site: undefined,
  }));
  const { writes } = product.quorums(members, settingsOf(product, given));
  const isOneEnough = replicas > 1 && members.some(({ index }) => isSatisfied(writes, (node) => node === index));
  return isOneEnough
    ? { holds: false, because: 'one replica is enough to acknowledge a write, which is lost with it' }
    : undefined;
}
