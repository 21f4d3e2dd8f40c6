import { expect, test } from 'vitest';
import { statement } from '../testdata/runs.ts';
import { racingRequests } from './races.ts';

const read = (text: string, ...reads: string[]) => statement('old', text, '', { isRead: true, reads, writes: [] });
const write = (text: string, table: string, actor = 'old') =>
  statement(actor, text, table, { isRead: false, hasEffect: true, reads: [table], writes: [table] });

test('a quick test races one request for each command and order of the tables', () => {
  const migration = ['feeds', 'entries'].map((table) => write('update', table, 'migration'));
  const requests = [
    [read('select title', 'feeds')],
    [read('select url', 'feeds'), write('update url', 'feeds')],
    [write('insert', 'feeds')],
    [read('select both', 'feeds', 'entries')],
    [read('select reversed', 'entries', 'feeds')],
    [write('update name', 'users')],
  ];
  expect(racingRequests(requests, migration, 'quick').sort((a, b) => a - b)).toEqual([1, 2, 3, 4]);
  expect(racingRequests(requests, migration, 'full')).toEqual([5, 4, 3, 2, 1, 0]);
});
