import { expect, test } from 'vitest';
import { implies } from './implied-definitions.ts';
import { MYSQL, POSTGRES } from './sql/dialect.ts';

test.each([
  [MYSQL, "CHECK (`s` <> 'it\\'s' and `n` > 0 and `t` <> 'b')", "CHECK (`s` <> 'it\\'s' and `t` <> 'b')"],
  [POSTGRES, "CHECK (s = 'a and b and c and d')", "CHECK (s = 'a and c and b and d')"],
  [POSTGRES, "CHECK (s = 'a::b,')", "CHECK (s = 'a,')"],
])('a check is not implied by one that differs in a condition or in a string: case %#', (dialect, before, after) => {
  const part = (text: string) => ({ kind: 'check', text, dialect }) as const;
  expect(implies([part(after)], part(before), (word) => word)).toBe(false);
  expect(implies([part(before)], part(before), (word) => word)).toBe(true);
});

test('a check is implied by one with a further condition after an escaped quote', () => {
  const part = (text: string) => ({ kind: 'check', text, dialect: MYSQL }) as const;
  const stricter = part("CHECK (`s` <> 'it\\'s' and `n` > 0 and `t` <> 'b')");
  expect(implies([stricter], part('CHECK (`n` > 0)'), (word) => word)).toBe(true);
});
