/** dbmate 2, which sends each up section of a file as one query. */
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

function parse({ text }: Source): Parsed {
  const blocks = text.split(SECTION_START).flatMap((sql) => {
    const [, direction, options = ''] = MARKER.exec(sql) ?? [];
    return direction || sql.replaceAll(/--.*/g, '').trim() ? { sql, direction, options } : [];
  });
  const isValid = /^(?:up;down;)+$/.test(blocks.map(({ direction }) => `${direction};`).join(''));
  return {
    sections: blocks.flatMap(({ sql, direction, options }) =>
      direction === 'down' ? [] : { sql, scope: /\stransaction:false\b/.test(options) ? 'query' : 'file' },
    ),
    refusal: isValid ? undefined : 'a marker is missing. Begin with -- migrate:up, and follow it with -- migrate:down',
  };
}
