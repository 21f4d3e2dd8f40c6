/** Tests the readers of repmgr and NATS. The marks in the tables follow the source of each command. */
import { expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { AuditReport } from './schema.ts';

const { resultOf } = toolCaller<AuditReport>('audit_cluster');

/** Each row is `role | status | upstream`. */
const clusterShow = (...rows: readonly string[]): string =>
  [
    ' ID | Name | Role | Status | Upstream | Location | Priority | Timeline | Connection string',
    ...rows.map((row, at) => ` ${at + 1} | n${at + 1} | ${row} | default | 100 | 2 | host=h${at}`),
  ].join('\n');

const PRIMARY = 'primary | * running | ';
const STANDBY = 'standby |   running | n1';

const box = (...rows: readonly string[]): string =>
  ['╭──╮', ...rows.map((row) => `│ ${row.replaceAll(';', ' │ ')} │`), '╰──╯\n'].join('\n');

const meta = (lastPeer: string): string =>
  box('Name;Leader;Current;Online;Lag', 'a;yes;true;true;0', 'b;;true;true;0', `c;;${lastPeer};0`);

const streams = (replicas: string): string => box('Stream;Storage;Replicas', `ORDERS;File;${replicas}`);

test.each([
  [clusterShow(PRIMARY, STANDBY, STANDBY), 'holds', 'can lose the latest writes'],
  [clusterShow(PRIMARY, STANDBY, 'witness | ? unreachable | n1'), 'violated', 'losing node n1 stops'],
  [clusterShow(PRIMARY, STANDBY, 'primary | - failed | '), 'holds', 'Bring n3 back'],
  [clusterShow('primary | ? unreachable | ', STANDBY), 'violated', 'No node that repmgr could reach'],
  [clusterShow('primary | ? unreachable | ', 'standby | ! running as primary | '), 'unknown', 'Run the command on n2'],
  [clusterShow('primary | ? unreachable | ', 'standby | ? running | ? n1'), 'unknown', 'role of n2'],
  [clusterShow(PRIMARY, 'standby | ! running as primary | '), 'unknown', 'split brain'],
  [clusterShow(PRIMARY, STANDBY, 'standby | running | n2'), 'unknown', 'cascading'],
  [clusterShow(PRIMARY, STANDBY).replace('| 2 | host=h1', '| 1 | host=h1'), 'holds', 'last checkpoint'],
])('repmgr with automatic failover, case %#', async (text, status, phrase) => {
  const result = await resultOf({ text, survive: ['node'], settings: { failover: 'automatic' } });
  expect(result.checks.survives_node_loss).toBe(status);
  expect(result.summary).toContain(phrase);
});

test.each([
  [meta('true;true') + streams('a*, b, c'), 'holds', 'the listed streams'],
  [meta('true;true') + streams('b.example.net*'), 'violated', 'losing node b leaves no up-to-date copy'],
  [meta('false;false'), 'violated', 'breaks the meta quorum'],
  [meta('true;true'), 'unknown', 'Add nats stream report'],
  [meta('false;false').replace('╰──╯', ''), 'unknown', 'cut off'],
  [streams('a*, b, c!'), 'violated', 'losing node a or b stops reads and writes of stream ORDERS'],
  [streams('a!, b, c!'), 'violated', 'are stopped for stream ORDERS'],
  [streams('a*, b!, c!'), 'unknown', 'no majority of current replicas'],
])('NATS, case %#', async (text, status, phrase) => {
  const result = await resultOf({ text, survive: ['node'] });
  expect(result.checks.survives_node_loss).toBe(status);
  expect(result.summary).toContain(phrase);
});
