import { expect, test } from 'vitest';
import { expandCommand, expandText, placeholdersIn, portsIn, type Scope } from './placeholders.ts';

/** Three servers whose relays listen 1000 above their ports. */
function scopeOf(node: number, portNames = ['client', 'peer']): Scope {
  const servers = [0, 1, 2].map((index) => ({
    name: `n${index}`,
    host: `h${index}`,
    folder: `/my data/${index}`,
    configFolder: `/config/${index}`,
    ports: new Map(
      portNames.map((name, order) => {
        const listen = 10 * (order + 1) + index;
        return [name, { listen, advertised: 1_000 + listen }];
      }),
    ),
  }));
  return { servers, node, settings: { level: 'repeatable read', tricky: '{host} $&' } };
}

test.each([
  ['{name} {index} {id} {nodes} {majority}', 'n1 1 2 3 2'],
  ['{port} {port:peer} {peer_port} {address} {address:peer}', '11 21 21 h1:11 h1:21'],
  ['{advertised} {advertised_port:peer}', 'h1:1011 1021'],
  ['{hosts} {peers} {cluster}', 'h0,h1,h2 h0:1020,h2:1022 n0=h0:1020,n1=h1:1021,n2=h2:1022'],
  ['{each(\\n):server.{id}={host}}', 'server.1=h0\nserver.2=h1\nserver.3=h2'],
  ['[{others:{"_id":{index},"host":"{host}"}}]', '[{"_id":0,"host":"h0"},{"_id":2,"host":"h2"}]'],
  ['{if_first:primary}{unless_first:{name} follows {first:{name}}}', 'n1 follows n0'],
  ['{role(n2):{host}} {role:"root",db:"{name}"}', 'h2 {role:"root",db:"n1"}'],
  ['{setting:tricky}', '{host} $&'],
  ['{constructor} {id:1} {print $1} $'.concat('{host}'), '{constructor} {id:1} {print $1} $'.concat('{host}')],
])('%s', (template, text) => {
  expect(expandText(template, scopeOf(1))).toBe(text);
});

test('without a peer port, peers are reached at their client port', () => {
  expect(expandText('{peers}', scopeOf(0, ['client']))).toBe('h1:1011,h2:1012');
});

test('blocks can yield several arguments or none, and values are never split', () => {
  const command = "kv {others( ):--join {host}} {if_first:--bootstrap} {folder} {setting:level} 'a b'";
  expect(expandCommand(command, scopeOf(1))).toEqual([
    ...['kv', '--join', 'h0', '--join', 'h2'],
    ...['/my data/1', 'repeatable read', 'a b'],
  ]);
  expect(expandCommand(['kv', '{if_first:--bootstrap}', '', '{each( ):{id}}'], scopeOf(1))).toEqual([
    'kv',
    '',
    '1 2 3',
  ]);
});

test('lists the ports and the unknown placeholders of templates', () => {
  const templates = ['{each:{advertised:raft}} {peer_port}', '{if_first:x} {peer} {address}'];
  expect(portsIn(templates)).toEqual(['raft', 'peer', 'client']);
  expect(placeholdersIn(templates).filter(({ isKnown }) => !isKnown)).toMatchObject([{ text: '{peer}' }]);
});
