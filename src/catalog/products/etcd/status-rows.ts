/** Parses the rows of `etcdctl member list` and `endpoint status`, as plain lines, tables or JSON. */
import { type Damage, damageAt, truncatedDocument } from '../../../engines/audit/status/account.ts';
import { listAt, textAt, valueAt } from '../../../engines/audit/status/relaxed-json.ts';
import {
  type Line,
  matchingLines,
  readDocuments,
  readLines,
  type Source,
} from '../../../engines/audit/status/source.ts';
import { boxCells, isBoxClosed, isOpenRow } from '../../../engines/audit/status/tables.ts';
export interface EtcdMember {
  readonly id: string;
  readonly name: string;
  /** Peer URLs first. */
  readonly urls: readonly string[];
  readonly isLearner: boolean;
  readonly isStarted: boolean;
}

export interface EndpointStatus {
  readonly id: string;
  readonly endpoint: string;
  readonly isLeader: boolean;
  readonly isLearner: boolean;
  readonly term: number;
  readonly index: number;
  /** The applied index; the same as `index` before 3.4, which does not show it. */
  readonly applied: number;
  readonly errors: string;
  /** True for a table or JSON, whose end is marked. */
  readonly isEnclosed: boolean;
  /** The database size, if the output has no ERRORS column and so cannot show an alarm. */
  readonly uncheckedBytes?: number | undefined;
}

export const MEMBER = /^[\s|]*[0-9a-f]{10,16}\s*[,|]\s*(?:un)?started\b/;
const MEMBER_V2 = /^\s*([0-9a-f]{10,16})(\[unstarted\])?: (?:name=(\S*) )?peerURLs=(\S+)(?: clientURLs=(\S*))?/;
export const ENDPOINT = /^[\s|]*\S+:\d+\s*[,|]\s*[0-9a-f]{10,16}\s*[,|]/;

export function readMembers(sources: readonly Source[], unused: Damage[]): EtcdMember[] {
  const urlsOf = (...lists: readonly (string | undefined)[]): string[] =>
    lists.flatMap((list = '') => list.split(',')).filter((url) => url !== '');
  // Releases before 3.4 have no IS LEARNER, so its absence shows a cut only if other rows have it.
  const hasLearners = matchingLines(sources, MEMBER).some(({ text }) => /(?:true|false)[\s|]*$/.test(text));
  return [
    ...readLines(sources, MEMBER, (_, line): EtcdMember | undefined => {
      const [id = '', state, name = '', peers, clients, learner = hasLearners ? '' : 'false'] = cellsOf(line, unused);
      if (clients === undefined || !['true', 'false'].includes(learner)) return undefined;
      return { id, name, urls: urlsOf(peers, clients), isLearner: learner === 'true', isStarted: state === 'started' };
    }),
    ...readLines(sources, MEMBER_V2, ([, id = '', unstarted, name = '', peers, clients]) => ({
      id,
      name,
      urls: urlsOf(peers, clients),
      isLearner: false,
      // A member publishes its name when it first joins; etcd 2.0 shows only the empty name.
      isStarted: unstarted === undefined && name !== '',
    })),
    ...readDocuments(sources, (document, source) => {
      const members = listAt(document.value, 'members').filter((member) => valueAt(member, 'peerURLs') !== undefined);
      if (members.length > 0) unused.push(...truncatedDocument(document, source));
      return members.map((member) => ({
        id: hexOf(textAt(member, 'ID')),
        name: textAt(member, 'name') ?? '',
        urls: [...listAt(member, 'peerURLs'), ...listAt(member, 'clientURLs')].flatMap((url) => textAt(url) ?? []),
        isLearner: textAt(member, 'isLearner') === 'true',
        isStarted: textAt(member, 'name') !== undefined,
      }));
    }),
  ];
}

export function readStatuses(sources: readonly Source[], unused: Damage[]): EndpointStatus[] {
  return [
    // Releases differ in the columns before IS LEADER, and 3.3 has no IS LEARNER.
    ...readLines(sources, ENDPOINT, (_, line): EndpointStatus | undefined => {
      const cells = cellsOf(line, unused);
      const flags = cells.filter((cell) => cell === 'true' || cell === 'false');
      const hasErrors = flags.length > 1 && cells[cells.indexOf(flags[0] ?? '') + 1] === flags[1];
      const first = cells.indexOf(flags[0] ?? '') + (hasErrors ? 2 : 1);
      const [term, index, applied = '', errors] = hasErrors
        ? cells.slice(first)
        : [...cells.slice(first, first + 2), cells[first + 1], ''];
      if (flags.length === 0 || errors === undefined || !/^\d+ \d+ \d+$/.test(`${term} ${index} ${applied}`))
        return undefined;
      const [endpoint = '', id = ''] = cells;
      const [isLeader, isLearner] = [flags[0] === 'true', flags[1] === 'true'];
      const uncheckedBytes = !hasErrors ? Number(/([\d.]+) GB\b/.exec(line.text)?.[1]) * 1e9 : undefined;
      return {
        id,
        endpoint,
        isLeader,
        isLearner,
        term: Number(term),
        index: Number(index),
        applied: Number(applied),
        errors: errors === '' ? '' : cells.slice(first + 3).join(', '),
        isEnclosed: line.text.includes('|'),
        uncheckedBytes,
      };
    }),
    ...readDocuments(sources, (document, source) => {
      const items = listAt(document.value).filter((item) => textAt(item, 'Status', 'raftIndex') !== undefined);
      if (items.length > 0) unused.push(...truncatedDocument(document, source));
      return items.map((item): EndpointStatus => {
        const fields = valueAt(item, 'Status');
        const id = hexOf(textAt(fields, 'header', 'member_id'));
        return {
          id,
          endpoint: textAt(item, 'Endpoint') ?? '',
          isLeader: hexOf(textAt(fields, 'leader')) === id,
          isLearner: textAt(fields, 'isLearner') === 'true',
          term: Number(textAt(fields, 'raftTerm')),
          index: Number(textAt(fields, 'raftIndex')),
          applied: Number(textAt(fields, 'raftAppliedIndex') ?? textAt(fields, 'raftIndex')),
          errors: listAt(fields, 'errors')
            .map((error) => textAt(error))
            .join(', '),
          isEnclosed: true,
        };
      });
    }),
  ];
}

/** The cells of a plain or boxed row. Reports a row without its last bar, and a box without its bottom border. */
function cellsOf(line: Line, unused: Damage[]): string[] {
  if (!line.text.includes('|')) return line.text.trim().split(/,\s+|,$/);
  const next = line.source.lines.slice(line.index + 1, line.index + 3).find((text) => text.trim() !== '') ?? '';
  const isLast = !next.trimStart().startsWith('|');
  if (isOpenRow(line.text) || (isLast && !isBoxClosed(line))) unused.push(...damageAt(line));
  else if (!isLast && isOpenRow(next)) unused.push(...damageAt({ ...line, index: line.index + 1 }));
  return boxCells(line.text);
}

/** JSON has decimal ids, unless `--hex` was given. */
function hexOf(id = ''): string {
  return /^\d{1,20}$/.test(id) ? BigInt(id).toString(16) : id;
}
