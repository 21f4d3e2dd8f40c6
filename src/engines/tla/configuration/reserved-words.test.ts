import { expect, test } from 'vitest';
import { parseConfiguration } from './parse-configuration.ts';

const namesIn = (text: string) =>
  parseConfiguration({ name: 'A.cfg', text }).configuration?.constants.map(({ name }) => name);

test.each(['INSTANCE', 'LOCAL', 'STATE', 'NEW', 'OTHER', 'DOMAIN', 'ENABLED', 'IF'])(
  '%s can be a model value',
  (word) => {
    expect(namesIn(`CONSTANTS A = ${word} B = {${word}, b} ${word} = ${word}\nINIT Init`)).toEqual(['A', 'B', word]);
    expect(namesIn(`CONSTANTS A = ${word}\n B = 1\nINIT Init`)).toEqual(['A', 'B']);
  },
);

test('a value can still be an expression', () => {
  expect(namesIn('CONSTANTS A = SUBSET {1} B = IF TRUE THEN 1 ELSE 2\nINIT Init')).toEqual(['A', 'B']);
});
