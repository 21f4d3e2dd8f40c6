import { formatList } from '../../../kernel/format.ts';
import { arg, call, text } from '../../../kernel/text.ts';
import type { LayoutNode, LayoutRule } from '../layout.ts';

/** Lists the members of a replica set that is called `PSA`, or whose settings count its arbiters. */
export const listArbiters: LayoutRule = ({ settings, nodes: given, isListed, traitsOf }) => {
  const arbiters = Number(settings.arbiters ?? 0);
  if (arbiters === 0 || given.some((node) => traitsOf(node).holdsData === false)) return undefined;
  const count = given.length;
  const areAlike = !isListed && given.every(({ zone }) => zone === undefined);
  const nodes = areAlike ? given.map((node, at) => ({ ...node, role: at === 0 ? 'primary' : 'secondary' })) : given;
  const open = nodes.filter((node) => areAlike || traitsOf(node).isLeader === undefined).toReversed();
  const including = (first: number): LayoutNode[] => {
    const chosen = [...open, ...open].slice(first, first + arbiters);
    return nodes.map((node) => (chosen.includes(node) ? { ...node, role: 'arbiter' } : node));
  };
  const firsts = count < arbiters + 2 ? [] : areAlike ? [0] : [...open.keys()];
  const included = firsts.map(including);
  const added = Array.from({ length: arbiters }, (_, at) => ({ id: `n${count + at + 1}`, role: 'arbiter' }));
  // An arbiter is added to make the number of votes odd, so an even count may or may not include it.
  const excluded = included.length === 0 || count % 2 === 0 ? [[...nodes, ...added]] : [];
  const [first = nodes, ...others] = areAlike ? [...excluded, ...included] : [...included, ...excluded];
  const ids = formatList(first.filter(({ role }) => role === 'arbiter').map(({ id }) => id));
  const roles = `${areAlike ? `n1 is the primary and ${ids}` : `${ids} ${arbiters === 1 ? 'is' : 'are'}`} the arbiter${arbiters === 1 ? '' : 's'}`;
  const layout = `${first.length} members, of which ${roles}`;
  return {
    readings: [{ nodes: first }, ...others.map((each) => ({ nodes: each }))],
    note: `Assumed: ${layout}.`,
    question: {
      reason: `The verdict depends on ${areAlike ? 'whether the number of nodes includes the arbiter' : 'which member is the arbiter'}.`,
      assumption: `there are ${layout}`,
      remedy: text`List each member in ${arg('nodes')} of ${call('analyze_quorum')}, with the role arbiter where it applies.`,
    },
  };
};
