/**
 * Asks real programs, or their released source, for all their settings and the defaults. Needs Go, Maven, Python,
 * mongosh, micromamba and Debian's redis-sentinel. The servers listen on a Unix socket or on loopback.
 */
import { fileURLToPath } from 'node:url';
import { parse } from 'yaml';
import type { ListedSetting } from '../../src/catalog/products/testdata/setting-lists.ts';

type Row = readonly [name: string, value?: string | undefined];

export interface Program {
  readonly title: string;
  /** A shell command. The first line of its output contains the release. */
  readonly command: string;
  readonly parse: (output: string) => Row[];
}

const probe = (name: string): string => `'${fileURLToPath(new URL(name, import.meta.url))}'`;
const conda = (name: string): string => `micromamba create -y -q -p "$PWD/program" -c conda-forge ${name} >&2`;
const javaSource = (artifact: string): string =>
  `echo ${artifact} && mvn -q -B dependency:copy -Dartifact=${artifact}:jar:sources -DoutputDirectory=. >&2 && jar xf *.jar`;
const rowsOf = (output: string, pattern: RegExp): Row[] =>
  [...output.matchAll(pattern)].map(([, name = '', value]) => [name, value]);
const tabSeparated = (output: string): Row[] => rowsOf(output, /^([^\t\n]+)\t(.*)$/gm);

const etcdFlags = (help: string): Row[] => rowsOf(help, /^ {2}--([\w-]+)(?: '?([^'`\n]*))?/gm);
const etcdSource = (release: string): Program => ({
  title: 'etcd',
  command: `echo ${release} && cat "$(go mod download -json go.etcd.io/etcd/server/v3@v${release} | sed -n 's/.*"Dir": "\\(.*\\)",*/\\1/p')/etcdmain/help.go"`,
  parse: etcdFlags,
});

const KAFKA = '4.4.0';
const KAFKA_POM = `<project><modelVersion>4.0.0</modelVersion><groupId>q</groupId><artifactId>q</artifactId><version>1</version><dependencies><dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>${KAFKA}</version></dependency></dependencies></project>`;

const postgres = (install: string, program: string): Program => ({
  title: 'PostgreSQL',
  // The sample file has the units, and the developer options appear only in the description.
  command: `${install} && ${program} --version && cat "$("$(dirname ${program})/pg_config" --sharedir)/postgresql.conf.sample" && ${program} --describe-config`,
  parse: (output) => [
    ...rowsOf(output, /^#?([a-z_]+) = ('[^']*'|[^\s#]*)/gm).map(
      ([name, value]): Row => [name, value?.replaceAll("'", '')],
    ),
    ...rowsOf(output, /^(\w+)\t\w+\t[^\t]*\t[A-Z]+\t/gm),
  ],
});

/** The Redis settings that count seconds. */
const REDIS_SECONDS = /^(?:shutdown-timeout|repl-timeout|repl-ping-.*|repl-diskless-sync-delay|min-.*-max-lag)$/;
const redis = (title: string, install: string, bin: string, isSentinel = false): Program => ({
  title,
  command: [
    install,
    `${bin}redis-server --version`,
    ': > server.conf',
    `${bin}redis-server server.conf ${isSentinel ? '--sentinel' : ''} --port 0 --unixsocket socket --daemonize yes --pidfile pid >&2`,
    `until ${bin}redis-cli -s socket PING >&2; do sleep 0.1; done`,
    `${bin}redis-cli -s socket --json ${isSentinel ? 'SENTINEL' : ''} CONFIG GET '*'`,
    'kill "$(cat pid)"',
  ].join(' && '),
  parse: (output) =>
    Object.entries<string | null>(JSON.parse(output.slice(output.indexOf('{')))).map(([name, value]): Row => {
      if (/^(?:port|unixsocket|daemonize|pidfile|dir)$/.test(name)) return [name];
      return [name, `${value ?? ''}${REDIS_SECONDS.test(name) ? 's' : ''}`];
    }),
});

const MONGODB_HOST = '127.9.0.3';

/** The programs by the folder of their list. Where they differ, the first has the current default. */
export const PROGRAMS: Readonly<Record<string, readonly Program[]>> = {
  etcd: [
    ...['3.7.5', '3.6.18', '3.5.37'].map(etcdSource),
    {
      title: 'etcd',
      command: `${conda('etcd=3.4')} && program/bin/etcd --version && program/bin/etcd --help 2>&1`,
      parse: etcdFlags,
    },
  ],
  kafka: [
    {
      title: 'Kafka',
      command: `echo ${KAFKA} && echo '${KAFKA_POM}' > pom.xml && mvn -q -B dependency:copy-dependencies -DoutputDirectory=jars >&2 && java -cp 'jars/*' ${probe('KafkaSettings.java')}`,
      parse: tabSeparated,
    },
  ],
  mongodb: [
    {
      title: 'MongoDB',
      command: [
        conda('mongodb'),
        'program/bin/mongod --version',
        'mkdir data',
        `program/bin/mongod --fork --replSet r --bind_ip ${MONGODB_HOST} --nounixsocket --dbpath data --logpath log >&2`,
        `(set +e; mongosh --quiet --host ${MONGODB_HOST} --file ${probe('mongodb-settings.js')}; status=$?; program/bin/mongod --shutdown --dbpath data >&2; exit $status)`,
        'program/bin/mongod --help',
        // No command lists the names of the configuration file, but --outputConfig translates an option and exits.
        `for option in $(program/bin/mongod --help | sed -nE 's/^  --(\\w+) arg.*/\\1=1/p; t; s/^  --(\\w+).*/\\1/p' | grep -v version); do echo ---; program/bin/mongod --outputConfig --$option 2>&1 | grep -E '^ *\\w+:' || true; done`,
      ].join(' && '),
      parse: mongodbSettings,
    },
    {
      title: 'the Node.js driver of MongoDB',
      command: `npm install --silent --prefix . mongodb >&2 && node -p "[require('mongodb/package.json').version, ...Object.entries(require('mongodb/lib/connection_string').OPTIONS).map(([name, { default: value }]) => name + '\\t' + (Object(value) === value ? '' : (value ?? '')))].join('\\n')"`,
      parse: tabSeparated,
    },
  ],
  patroni: [
    {
      title: 'Patroni',
      command: `python3 -m pip install -q --target packages 'patroni[etcd3,consul,zookeeper,kubernetes,raft,psycopg3]' >&2 && PYTHONPATH=packages python3 ${probe('patroni_settings.py')}`,
      parse: tabSeparated,
    },
  ],
  postgresql: [
    postgres(conda('postgresql'), 'program/bin/postgres'),
    postgres('true', '"$(ls -d /usr/lib/postgresql/*/bin/postgres | head -1)"'),
  ],
  redis: [
    redis('Redis', conda('redis-server'), 'program/bin/'),
    redis('Valkey', conda('valkey-server'), 'program/bin/'),
    redis('Redis', 'true', '/usr/bin/'),
  ],
  'redis-sentinel': [
    redis('Valkey Sentinel', conda('valkey-server'), 'program/bin/', true),
    {
      title: 'sentinel.conf',
      command: '/usr/bin/redis-server --version && cat /etc/redis/sentinel.conf',
      parse: (output) => rowsOf(output, /^(?:# )?(?:sentinel|SENTINEL) ([a-z]+(?:-[a-z]+)+|monitor) /gm),
    },
  ],
  zookeeper: [
    {
      title: 'ZooKeeper',
      command: `${javaSource('org.apache.zookeeper:zookeeper:3.9.4')} && find org -name '*.java' | sort | xargs cat`,
      parse: zookeeperSettings,
    },
  ],
  cassandra: [
    {
      title: 'Cassandra',
      command: `${javaSource('org.apache.cassandra:cassandra-all:5.0.5')} && cd org/apache/cassandra && cat config/Config.java && sed -n '/enum Option/,/;/p' schema/TableParams.java schema/KeyspaceParams.java`,
      parse: cassandraSettings,
    },
  ],
};

function mongodbSettings(output: string): Row[] {
  const [listing = '', ...files] = output.split(/^---$/m);
  const paths = (value: unknown, path: string): string[] =>
    value instanceof Object ? Object.entries(value).flatMap(([key, child]) => paths(child, `${path}.${key}`)) : [path];
  return [
    ...tabSeparated(listing),
    ...rowsOf(listing, /^ {2}(?:-\w \[ )?--(\w+)(?: arg \(=([^)]*)\))?/gm),
    ...files.flatMap((file) => paths(parse(file), '')).flatMap((path) => rowsOf(path, /^\.([a-z]\w+\.[a-z].*)/g)),
  ];
}

/** The keys of zoo.cfg, and the system properties, which zoo.cfg sets without the prefix `zookeeper.`. */
function zookeeperSettings(source: string): Row[] {
  const properties = [
    ...source.split(/^package /m).flatMap(propertyDefaults),
    ...rowsOf(source, /"(zookeeper\.[\w.]*\w)"/g),
  ];
  const parser = /^public class QuorumPeerConfig .*?^}/ms.exec(source)?.[0] ?? '';
  const keys = rowsOf(parser, /key\.equals\("([\w.]+)"\)/g).map(
    ([name]): Row => [name, new RegExp(` ${name} = (-?\\d+|true|false);\\n`).exec(parser)?.[1]],
  );
  return [...keys, ...properties.map(([name, value]): Row => [name.replace(/^zookeeper\./, ''), value])];
}

/** The system properties that one Java file reads with a default. */
function propertyDefaults(file: string): Row[] {
  const constants = new Map(
    rowsOf(file, /\b(\w+)\s*=\s*("[^"\n]*"|-?\d+|true|false)L?;/g).map(([name, value]) => [name, value]),
  );
  const resolve = (term = ''): string | undefined =>
    (/^(?:"|-?\d|true$|false$)/.test(term) ? term : constants.get(term))?.replaceAll(/"|(?<=\d)L$/g, '');
  return rowsOf(file, /\.get(?:Integer|Long|Property)\(\s*([\w."]+),\s*([\w"-]+)\s*\)/g)
    .map(([name, value]): Row => [resolve(name) ?? '', resolve(value)])
    .filter(([name]) => /^(?:zookeeper|readonlymode|jute|znode)\./.test(name));
}

/** The fields of `Config` with their former names, and the options of a table and a keyspace. */
function cassandraSettings(source: string): Row[] {
  const fields = source.matchAll(/^ {4}public (?:volatile )?([\w.]+(?:<.*>)?) ([a-z]\w*)(?:\s*=\s*([^;]*))?;/gm);
  const LITERAL = /^(?:new [\w.]+\()?"([^"]*)"\)?$|^(-?[\d.]+|true|false)[LDdf]?$|^[A-Z]\w+\.([a-z_]+)$/;
  const rows = [...fields].map(
    ([, type, name = '', value = type === 'boolean' ? 'false' : '']): Row => [
      name,
      LITERAL.exec(value.trim())?.slice(1).join(''),
    ],
  );
  const renamed = rowsOf(source, /oldName = "(\w+)"(?=[^;]*? ([a-z]\w*)(?: = [^;@\n]*)?;)/g);
  return [
    ...rows,
    ...renamed.map(([old, current]): Row => [old, rows.find(([name]) => name === current)?.[1]]),
    ...rowsOf(source.slice(source.indexOf('enum Option')), /^ {8}([A-Z_]+)[,;]$/gm).map(
      ([name]): Row => [name.toLowerCase()],
    ),
  ];
}

/** Keeps the first row of each name. */
export function listedSettings(program: Program, output: string): ListedSetting[] {
  const release = /\d+\.\d+(?:\.\d+)?/.exec(output)?.[0] ?? '';
  const rows = new Map(
    program
      .parse(output)
      .toReversed()
      .map(([name, value = '']) => [name, value]),
  );
  return [...rows].map(([name, value]) => ({ name, value, release })).sort((a, b) => (a.name < b.name ? -1 : 1));
}
