/**
 * The first sentences of a quorum report: what goes on with what is down now, and whether any one site may be lost.
 */

import { placementThatSurvivesASite } from '../../src/engines/quorum/placement.ts';
import type { QuorumSystem } from '../../src/engines/quorum/quorum-system.ts';
import { plural } from '../../src/kernel/format.ts';
import type { QuorumFindings } from './findings.ts';
import type { QuorumRequest } from './schema.ts';

type Outlook = Pick<QuorumFindings, 'model' | 'structure' | 'now'>;

export function presentSentence(request: QuorumRequest, { now, model }: Outlook): string {
  if (now === undefined) return '';
  const { from = [], to = [] } = request.membership_change ?? {};
  const added = to.filter((id) => !from.includes(id));
  const down = now.down.filter((id) => !added.includes(id));
  const lost = `With ${listNames(request.down ?? down)} down`;
  if (added.length > 0 && !now.writes) {
    const leaving = down.filter((id) => to.includes(id));
    const first = leaving.length > 0 ? ` Remove ${listNames(leaving)} first.` : '';
    return `${lost}, do not add ${listNames(added)} yet: until new members have caught up, too few are up for a quorum.${first}`;
  }
  const up = model.system.nodes.length - now.down.length;
  if (now.reads && now.writes) {
    const further = now.further_failures;
    const left =
      further === undefined
        ? ''
        : further === 0
          ? ', but one more failure can stop them'
          : `, and ${further} more may fail`;
    return `${lost}, reads and writes go on${left}.`;
  }
  const stopped = now.reads
    ? 'writes stop and reads go on'
    : now.writes
      ? 'reads stop and writes go on'
      : 'reads and writes stop';
  return `${lost}, ${stopped}: ${plural(up, 'node')} of ${model.system.nodes.length} ${up === 1 ? 'is' : 'are'} up.`;
}

/** Whether any one site may be lost, and if not, what is missing. */
export function siteSentence({ sites }: QuorumRequest, { model, structure }: Outlook): string {
  const { zones, fatal_zones: fatal = [], outer_zones: outer, fatal_outer_zones: around = [] } = structure.resilience;
  if (zones === undefined) return '';
  const kind = sites === undefined ? 'zone' : 'site';
  if (zones > 0) {
    const limit = outer === undefined || around.length === 0 ? '' : `, but not of ${around.join(' and ')} around them`;
    return `It survives the loss of any ${zones === 1 ? kind : `${zones} ${kind}s`}${limit}.`;
  }
  return `It does not survive the loss of ${kind} ${fatal.join(', ')}.${advice(model.system, kind)}`;
}

function advice(system: QuorumSystem, kind: string): string {
  if (!isMajority(system)) return '';
  const places = new Set(system.nodes.map(({ zone }) => zone)).size;
  const spread = placementThatSurvivesASite(system.nodes.length, places).join(' + ');
  return places < 3
    ? ` No placement in ${places === 1 ? 'one' : 'two'} ${kind}${places === 1 ? '' : 's'} does: put a vote in a third, e.g. ${spread}.`
    : ` Spread the members ${spread}.`;
}

/** More than half of nodes that all count the same. */
function isMajority({ nodes, reads, writes }: QuorumSystem): boolean {
  return [reads, writes].every(
    (side) =>
      side.kind === 'threshold' &&
      side.votes === undefined &&
      side.needed === Math.floor(nodes.length / 2) + 1 &&
      side.children.length === nodes.length &&
      side.children.every(({ kind }) => kind === 'node'),
  );
}

const NAMES_SHOWN_MAX = 6;

function listNames(names: readonly string[]): string {
  return names.length <= NAMES_SHOWN_MAX ? names.join(', ') : plural(names.length, 'node');
}
