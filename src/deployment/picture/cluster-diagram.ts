/** Builds the data of the cluster diagram from the model that the answer was computed from. */
import { present } from '../../kernel/answer.ts';
import { capitalize, plural } from '../../kernel/format.ts';
import type { ClusterDiagram, DiagramClusterNode, QuorumPair } from '../../render/diagrams/cluster-data.ts';
import { statesOf } from '../survival/current-state.ts';
import { describeSizes } from '../survival/describe-sizes.ts';
import type { OutageFindings } from '../survival/further-losses.ts';
import type { SurvivalRequest } from '../survival/request.ts';
import { domainKind } from '../survival/requirements.ts';
import { domainLevels, showsHosts } from './failure-domains.ts';
import type { LossModel } from './loss-effect.ts';
import { listIfFew, lossTables } from './loss-tables.ts';

/** A string is a clause that says why there is no diagram. */
export type DiagramOrReason = ClusterDiagram | string;

type Findings = Pick<OutageFindings, 'model' | 'structure'>;

const CRASHES_ONLY = 'The rows show crashes. They do not show how many nodes may be Byzantine.';
const EXPRESSION_LENGTH_MAX = 80;

export function quorumDiagram(request: SurvivalRequest, findings: Findings): DiagramOrReason {
  if (request.membership_change !== undefined) return 'the change has no order of single steps';
  const { model } = findings;
  const subject = present([request.product?.title, describeSizes(findings)]).join(', ');
  const diagram = clusterDiagram(subject, { ...model, coversWriteLoss: request.no_write_loss === true }, request);
  if (typeof diagram === 'string') return diagram;
  const footnotes = [...expressionsOf(request, findings), ...diagram.footnotes];
  return { ...diagram, footnotes, counterexample: counterexampleOf(findings) };
}

/** `request` supplies the outage, the roles and the terms for failure domains. */
export function clusterDiagram(subject: string, model: LossModel, request: SurvivalRequest): DiagramOrReason {
  const { system, product } = model;
  const states = statesOf(system, request);
  const tables = lossTables(model, states, domainLevels(system, request));
  if (tables === undefined) return 'the cluster is too large to evaluate every loss';
  const stopsReads = tables.some(({ rows }) => rows.some(({ reads }) => reads !== 'continue'));
  const servesStaleReads = stopsReads && product?.rulesWith(states).servesStaleReads === true;
  const nodes = system.nodes.map(
    ({ id }, index): DiagramClusterNode => ({
      name: id,
      site: siteOf(model, request, index),
      role: roleOf(model, request, index),
      state: states[index] === 'down' || states[index] === 'behind' ? states[index] : 'up',
    }),
  );
  const footnotes = present([
    servesStaleReads
      ? 'Reads are consistent reads. A remaining node with data can still serve stale reads.'
      : undefined,
    request.fault_model === 'crash' ? undefined : CRASHES_ONLY,
  ]);
  return { subject, nodes, tables, footnotes };
}

/** Sizes alone do not explain the rows of a grid or of another expression. */
function expressionsOf(request: SurvivalRequest, { model, structure }: Findings): string[] {
  const isExplicit = request.search || (request.reads ?? request.writes ?? request.construction) !== undefined;
  const [reads, writes] = [structure.read_quorums.expression, structure.write_quorums.expression];
  if (!isExplicit || model.product !== undefined || Math.max(reads.length, writes.length) > EXPRESSION_LENGTH_MAX)
    return [];
  return reads === writes ? [`Quorums: ${reads}`] : [`Read quorums: ${reads}`, `Write quorums: ${writes}`];
}

function counterexampleOf({ model, structure: { intersection } }: Findings): QuorumPair | undefined {
  const stale = intersection.read_write.counterexample;
  const pair = stale ?? (model.byzantineFaults > 0 ? intersection.byzantine.counterexample : undefined);
  if (pair === undefined) return undefined;
  const indexOf = new Map(model.system.nodes.map(({ id }, index) => [id, index]));
  const quorum = (kind: string, names: readonly string[]): QuorumPair['quorums'][number] => ({
    label: `${kind}: ${listIfFew(names, 'and') ?? plural(names.length, 'node')}`,
    nodes: names.flatMap((name) => indexOf.get(name) ?? []),
  });
  if (stale !== undefined) {
    const quorums = [quorum('Read quorum', pair.left), quorum('Write quorum', pair.right)];
    return { heading: 'A read can miss a write: these quorums share no node', quorums };
  }
  const heading = `These quorums share ${plural(pair.common.length, 'node')}, but need ${intersection.byzantine.required}`;
  return { heading, quorums: [quorum('One quorum', pair.left), quorum('Another quorum', pair.right)] };
}

function siteOf({ system: { nodes, zones } }: LossModel, request: SurvivalRequest, index: number): string | undefined {
  const zone = zones[nodes[index]?.zone ?? -1];
  if (zone === undefined) return undefined;
  const outer = zones[zone.within ?? -1];
  return `${capitalize(domainKind(request))} ${zone.id}${outer === undefined ? '' : ` in ${outer.id}`}`;
}

/** The caller's own term comes first, then the traits that it may not imply. */
function roleOf({ system, product }: LossModel, request: SurvivalRequest, index: number): string | undefined {
  const { role, votes: listedVotes, host } = request.nodes?.[index] ?? {};
  const node = system.nodes[index];
  const { votes = node?.votes ?? 1, holdsData = node?.witness !== true, canLead } = product?.members[index] ?? {};
  const traits = [
    role,
    role === undefined && !holdsData ? 'no data' : undefined,
    role === undefined && canLead === false ? 'never promoted' : undefined,
    votes !== 1 && (role === undefined || listedVotes !== undefined) ? plural(votes, 'vote') : undefined,
    host !== undefined && showsHosts(request) ? `on ${host}` : undefined,
  ];
  return present(traits).join(', ') || undefined;
}
