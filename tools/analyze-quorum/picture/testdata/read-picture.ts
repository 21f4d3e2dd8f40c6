/** Reads a cluster diagram as a person would: from the text of the SVG. It shares no code with the renderer. */

export interface ReadRow {
  /** The heading of the row's table. */
  readonly table: 'now' | 'further' | 'healthy';
  readonly label: string;
  readonly kind: string;
  /** Every loss that the label names, as node names. */
  readonly losses: readonly (readonly string[])[];
  /** The number of crosses among the node marks, and the count beside them. */
  readonly crosses: number;
  readonly up: number;
  readonly reads: string;
  readonly writes: string;
  readonly notes: string;
}

/** The nodes of each failure domain, by kind and name. Each node is a domain of the kind `node`. */
export type Layout = Readonly<Record<string, Readonly<Record<string, readonly string[]>>>>;

export function textsOf(markup: string, className?: string): string[] {
  return [...markup.matchAll(/<text [^>]*?(?:class="([^"]*)")?>([^<]*)<\/text>/g)]
    .filter(([, found = '']) => className === undefined || found === className)
    .map(([, , text = '']) => text.replaceAll(/&#(\d+);/g, (_, code) => String.fromCharCode(Number(code))));
}

/** `down` are the nodes of the current outage. */
export function readRows(svg: string, layout: Layout, down: readonly string[] = []): ReadRow[] {
  return [...svg.matchAll(/<g class="cl-row">(.*?)<\/g>/gs)].map(({ 1: row = '', index }) => {
    const before = svg.slice(0, index);
    const heading = textsOf(before, 'cl-strong').join(' ');
    const table = heading.endsWith('Now') ? 'now' : heading.endsWith('further loss of') ? 'further' : 'healthy';
    const label = textsOf(row, '').join(' ');
    const [reads = '', writes = ''] = textsOf(row).slice(-2);
    const marks = row.slice(0, row.indexOf('class="cl-muted"'));
    return {
      table,
      label,
      ...(table === 'now' ? { kind: 'now', losses: [[]] } : lossesOf(label, layout, table === 'further' ? down : [])),
      crosses: marks.split('cl-cross').length - 1,
      up: Number(/(\d+) of \d+ up/.exec(row)?.[1]),
      reads,
      writes,
      notes: textsOf(row, 'cl-note').join(' '),
    };
  });
}

function lossesOf(label: string, layout: Layout, down: readonly string[]): Pick<ReadRow, 'kind' | 'losses'> {
  const running = (kind: string): (readonly string[])[] =>
    Object.values(layout[kind] ?? {}).filter((nodes) => nodes.some((node) => !down.includes(node)));
  const [, count] = /^Any (\d+) nodes at once$/.exec(label) ?? [];
  if (count !== undefined) return { kind: 'any', losses: subsets(running('node').flat(), Number(count)) };
  const [, together] = /^\d+ nodes at once: (.*)$/.exec(label) ?? [];
  if (together !== undefined) return { kind: 'fatal', losses: [together.split(/, | and /)] };
  const [, each] = /^Any 1 (\w+)$/.exec(label) ?? [];
  if (each !== undefined) return { kind: each, losses: running(each) };
  const [, word = '', names = ''] = /^(\w+) (.*)$/.exec(label) ?? [];
  const kind = word.toLowerCase();
  const nodesOf = (name: string): readonly string[] => {
    const nodes = layout[kind]?.[name];
    if (nodes === undefined) throw new Error(`the label "${label}" names no ${kind}`);
    return nodes;
  };
  return { kind, losses: names.split(/, | or /).map(nodesOf) };
}

export function subsets<Item>(items: readonly Item[], size: number): Item[][] {
  if (size === 0) return [[]];
  return items.flatMap((item, index) => subsets(items.slice(index + 1), size - 1).map((rest) => [item, ...rest]));
}

export function continues({ reads, writes }: ReadRow): boolean {
  return reads === 'continue' && writes === 'continue';
}

/** `fields` maps each kind of domain to the field of a node that names it. */
export function layoutOf(nodes: readonly Readonly<Record<string, unknown>>[], fields: Record<string, string>): Layout {
  const domains = (field: string): Record<string, string[]> => {
    const found: Record<string, string[]> = {};
    for (const { id, [field]: name } of nodes)
      if (typeof name === 'string') found[name] = [...(found[name] ?? []), String(id)];
    return found;
  };
  return Object.fromEntries(Object.entries({ node: 'id', ...fields }).map(([kind, field]) => [kind, domains(field)]));
}
