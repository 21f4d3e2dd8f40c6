/** The settings that real programs list, as `node e2e/setting-lists/record.ts` recorded them. */
import { readFileSync } from 'node:fs';

export interface ListedSetting {
  readonly name: string;
  /** The default, or an empty string if there is none or the program does not print it. */
  readonly value: string;
  readonly release: string;
}

/** The products that take the settings of each list. A list is named after its folder. */
export const PRODUCTS_BY_LIST: Readonly<Record<string, readonly string[]>> = {
  etcd: ['etcd'],
  kafka: ['kafka'],
  mongodb: ['mongodb'],
  patroni: ['patroni'],
  postgresql: ['postgresql', 'patroni', 'cloudnative-pg'],
  redis: ['redis-sentinel', 'redis-cluster', 'redlock'],
  'redis-sentinel': ['redis-sentinel'],
  zookeeper: ['zookeeper'],
  cassandra: ['cassandra'],
};

export function listFile(list: string): URL {
  return new URL(`../${list}/testdata/settings.tsv`, import.meta.url);
}

/** A line with `#` names the program and the release of the rows below it. */
export function readList(list: string): ListedSetting[] {
  return readFileSync(listFile(list), 'utf8')
    .split(/^# /m)
    .flatMap((section) => {
      const [header = '', ...rows] = section.trim().split('\n');
      const release = header.split(' ').at(-1) ?? '';
      return rows.map((row) => row.split('\t')).map(([name = '', value = '']) => ({ name, value, release }));
    });
}
