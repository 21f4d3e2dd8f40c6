import { expect, test } from 'vitest';
import { distinctiveLines, isSentAt, linesIn, parseLine, wrapperLines } from './source-lines.ts';

const sent = (name: string, ...lines: string[]) => {
  const [source, ...callers] = lines.map((line) => parseLine(line)!);
  return { name, source: source!, callers };
};

test('a query helper is skipped, and a function that sends the same statements for each caller is not', () => {
  const statements = [
    sent('select', 'db.py:4', 'orders.py:10', 'views.py:5'),
    sent('update', 'db.py:4', 'orders.py:12', 'views.py:5'),
    sent('select', 'db.py:4', 'orders.py:10', 'admin.py:7'),
    sent('insert', 'audit.py:3', 'views.py:6'),
  ];
  expect(statements.map(distinctiveLines(statements))).toEqual([
    'orders.py:10',
    'orders.py:12',
    'orders.py:10',
    'audit.py:3',
  ]);
});

test('a line that passes every route on is not named, unlike the query of a middleware', () => {
  const session = sent('select session', 'auth.py:3', 'locale.py:9');
  const signup = [session, sent('insert user', 'views.py:5', 'auth.py:4', 'locale.py:9')];
  const generic = [session, sent('select tags', 'auth.py:4', 'locale.py:9')];
  const linesOf = (...routes: (typeof signup)[]) => routes.flat().map(distinctiveLines([], wrapperLines(routes)));
  expect(linesOf(signup, generic)).toEqual(['auth.py:3', 'views.py:5', 'auth.py:3', '']);
  const getOrCreate = ['select', 'insert'].map((name) => sent(name, 'tags.py:7'));
  expect(linesOf(getOrCreate, getOrCreate.slice(0, 1))).toEqual(Array(3).fill('tags.py:7'));
});

test('a line names any frame, by whole parts of its path', () => {
  const statement = sent('select', 'shop/db.py:4', 'shop/orders.py:40');
  const lines = ['orders.py:40', './shop/orders.py:40', 'db.py:4', 'ders.py:40', 'orders.py:4', 'select'];
  expect(lines.map((line) => isSentAt(statement, line))).toEqual([true, true, true, false, false, false]);
  expect(linesIn('orders.py', [statement, sent('update', 'shop/orders.py:7')])).toEqual([7, 40]);
});
