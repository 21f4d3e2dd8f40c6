/** The service engine takes the meaning of a statement from its codec, and its tests do not invent exchanges. */
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const ROOT = fileURLToPath(new URL('../', import.meta.url));
const LITERAL =
  /\/\*[\s\S]*?\*\/|\/\/.*|'(?:\\.|[^'\n])*'|(?<=[=(,:!&|?>[]\s*|return )(\/(?:\\.|\[[^\]\n]*\]|[^/\n])+\/)/g;
const KEYWORDS =
  'select|insert|update|delete|alter|commit|rollback|begin|returning|having|where|conflict|isolation|locked';
const KEYWORD = new RegExp(`(?:\\b|\\\\b)(?:${KEYWORDS})\\b`, 'i');
const TEXT_MATCH = new RegExp(
  [
    String.raw`\.(?:test|exec)\([\w.?]*\b(?:template|multiline)\)`,
    String.raw`\btemplate\.(?:match|matchAll|split|startsWith|endsWith|toLowerCase)\(`,
    String.raw`\b(?:template|text|name|sql)(?:\.toLowerCase\(\))?\.(?:includes|startsWith)\('\W*(?:${KEYWORDS})`,
    String.raw`RegExp\(.*\b(?:${KEYWORDS})\b`,
    String.raw`sql/tokens\.ts`,
  ].join('|'),
  'g',
);

function matchesOnSql(source: string): string[] {
  const patterns = [...source.matchAll(LITERAL)].flatMap(([, pattern]) => pattern ?? []);
  return [...patterns.filter((each) => KEYWORD.test(each)), ...(source.match(TEXT_MATCH) ?? [])];
}

function findIn(folder: string, path: RegExp, find: (source: string) => string[]): string[] {
  const names = readdirSync(ROOT + folder, { recursive: true, encoding: 'utf8' }).filter((name) => path.test(name));
  expect(names.length).toBeGreaterThan(50);
  return names.flatMap((name) =>
    find(readFileSync(`${ROOT}${folder}/${name}`, 'utf8')).map((each) => `${name}: ${each}`),
  );
}

test('the service engine matches no SQL text', () => {
  expect(findIn('src/engines/services', /^(?!testdata).*(?<!\.test)\.ts$/, matchesOnSql)).toEqual([]);
});

test.each([
  'const LOCK =\n  /for update/i;',
  String.raw`return isRead || /\bselect\b/i.test(text);`,
  'PATTERN.test(exchange.template)',
  "text.toLowerCase().startsWith('begin')",
  "import { tokenize } from '../../../kernel/services/sql/tokens.ts';",
])('rejects %s', (source) => {
  expect(matchesOnSql(source)).not.toEqual([]);
});

test.each(['src/engines/services', 'tools/test-service'])(
  'no file of %s casts to an exchange, a step or a run',
  (folder) => {
    expect(
      findIn(folder, /\.ts$/, (source) => source.match(/\bas (?:Exchange|Step|ServiceRun)\b(?! \| undefined)/g) ?? []),
    ).toEqual([]);
  },
);
