/** dbmate 2.36, which sends the up section of a file as one query. */
import { statementsOf } from '../stores/postgres/dump.ts';
import { hasMarker, type Parsed, type Source, type Tool, versioned } from './tool.ts';

const SECTION_START = /^(?=--\s*migrate:(?:up|down)(?!\S))/m;
const MARKER = /^--\s*migrate:(up|down)(?!\S)(.*)/;

export const DBMATE: Tool = {
  title: 'dbmate',
  naming: 'a name such as 20260101120000_add_plan.sql',
  recognizer: hasMarker(/--\s*migrate:up\b/),
  list: ({ names }) => versioned(names, /^(\d+)[^/]*\.sql$/),
  parse,
  allowsOutOfOrder: true,
  byteOrderMark: 'none',
};

function parse({ text, store }: Source): Parsed {
  const blocks = text.split(SECTION_START).flatMap((sql) => {
    const [, direction, options = ''] = MARKER.exec(sql) ?? [];
    return direction || sql.replaceAll(/--.*/g, '').trim() ? { sql, direction, options } : [];
  });
  const sections = blocks.flatMap(({ sql, direction, options }): Parsed['sections'] =>
    direction === 'down' ? [] : [{ sql, scope: /\stransaction:false\b/.test(options) ? 'query' : 'file' }],
  );
  // The manual allows several pairs of markers, but dbmate then records the version twice, and fails.
  if (blocks.map(({ direction }) => direction).join() !== 'up,down')
    return { sections, refusal: 'its markers are invalid. Begin with one -- migrate:up, and add one -- migrate:down' };
  if (store === 'postgres' && sections.some(({ sql, scope }) => scope === 'file' && endsTransaction(sql)))
    return {
      sections,
      refusal: "it ends dbmate's transaction. Remove its COMMIT, or add transaction:false to the marker",
    };
  return { sections };
}

function endsTransaction(sql: string): boolean {
  const last = statementsOf(sql).findLast((each) => /^(?:begin|start transaction|commit)\b/i.test(each));
  return /^commit/i.test(last ?? '');
}
