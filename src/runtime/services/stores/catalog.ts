/** The stores of service tests, by their key in the test file. A server and its codec load only when a test uses them. */
import { MYSQL, POSTGRES, SQLITE } from '../../../kernel/services/sql/dialect.ts';
import type { StoreTraits } from '../../../kernel/services/testbed.ts';
import type { StoreAddress } from '../host/isolation/advice.ts';
import type { Store, StoreContext } from './store.ts';

interface StoreDefinition extends StoreTraits {
  /** The description of the key in the test file. */
  readonly description: string;
  readonly address: StoreAddress;
  /** For a broker, the fields of an action's `publish`. The first is required. */
  readonly messageFields?: readonly string[];
  /** A store without SQL accepts a seed command in place of `true`. */
  readonly hasSeed?: true;
  /** Replaces `DEFAULT_SQL_STORE` in a test with this store. */
  readonly checkStore?: string;
  readonly start: (context: StoreContext) => Promise<Store>;
}

const DEFINITIONS = {
  postgres: {
    description: 'A .sql file, a folder/ of them, a migration command, or true for an empty database.',
    urlVariable: 'DATABASE_URL',
    address: { pattern: /postgres|pgsql|:5432$/i, port: 5432, prefix: 'PG' },
    canLag: true,
    canFailOver: true,
    isSql: true,
    dialect: POSTGRES,
    canEvict: false,
    views: {},
    start: async (context) => (await import('./postgres/server.ts')).startPostgres(context),
  },
  mysql: {
    description: 'The same for MariaDB, instead of postgres.',
    urlVariable: 'DATABASE_URL',
    address: { pattern: /mysql|maria|:3306$/i, port: 3306, prefix: 'MYSQL_' },
    canFailOver: true,
    isSql: true,
    dialect: MYSQL,
    canEvict: false,
    views: {},
    start: async (context) => (await import('./mariadb/server.ts')).startMariaDb(context),
  },
  sqlite: {
    description: 'A private copy of a SQLite file, e.g. { path: data/app.db, schema: schema.sql }.',
    urlVariable: 'SQLITE_PATH',
    address: { pattern: /sqlite/i, prefix: 'SQLITE_' },
    isSql: true,
    dialect: SQLITE,
    isEmbedded: true,
    canEvict: false,
    views: {},
    start: async (context) => (await import('./sqlite/server.ts')).startSqlite(context),
  },
  mongodb: {
    description: 'A seed command, or true for an empty MongoDB replica set.',
    urlVariable: 'MONGODB_URL',
    address: { pattern: /mongo|:27017$/i, port: 27017, prefix: 'MONGODB_' },
    isSql: false,
    hasSeed: true,
    checkStore: 'sqlite',
    canEvict: false,
    views: {
      mongodb: {
        columns: { db: 'text', collection: 'text', document: 'jsonb' },
        shown: ['collection', 'document'],
        entry: { key: 'collection', value: 'document', isDocument: true },
      },
    },
    start: async (context) => (await import('./mongodb/server.ts')).startMongoDb(context),
  },
  redis: {
    description: 'Starts Redis or Valkey.',
    urlVariable: 'REDIS_URL',
    address: { pattern: /redis|valkey|:6379$/i, port: 6379, prefix: 'REDIS_' },
    canFailOver: true,
    isSql: false,
    canEvict: true,
    views: {
      redis: {
        columns: { db: 'int', key: 'text', type: 'text', value: 'text', json: 'jsonb', ttl_ms: 'bigint' },
        shown: ['key', 'value', 'ttl_ms'],
        entry: { key: 'key', value: 'json', ttl: 'ttl_ms' },
        queueTypes: ['list', 'stream'],
      },
    },
    start: async (context) => (await import('./redis/server.ts')).Redis.start(context),
  },
  rabbitmq: {
    description: 'true, or a command that declares queues and exchanges.',
    hasSeed: true,
    urlVariable: 'AMQP_URL',
    address: { pattern: /rabbit|amqp|pika|:5672$/i, port: 5672, prefix: 'AMQP_' },
    isSql: false,
    canEvict: false,
    messageFields: ['routing_key', 'exchange', 'message_id', 'correlation_id', 'reply_to', 'type', 'content_type'],
    views: {
      messages: {
        columns: {
          seq: 'int',
          actor: 'text',
          exchange: 'text',
          routing_key: 'text',
          queue: 'text',
          state: 'text',
          consumer: 'text',
          deliveries: 'int',
          ttl_ms: 'bigint',
          headers: 'jsonb',
          properties: 'jsonb',
          body: 'jsonb',
        },
        shown: ['seq', 'queue', 'state', 'deliveries', 'body'],
        entry: { key: 'location', value: 'body', ttl: 'ttl_ms' },
        message: { destination: 'routing_key', deliveries: 'deliveries' },
      },
    },
    start: async (context) => (await import('./rabbitmq/server.ts')).RabbitMq.start(context),
  },
  kafka: {
    description: 'true, or a command that creates topics.',
    hasSeed: true,
    urlVariable: 'KAFKA_BROKERS',
    address: { pattern: /kafka|redpanda|:9092$/i, port: 9092, prefix: 'KAFKA_' },
    isSql: false,
    canEvict: false,
    messageFields: ['topic', 'key', 'partition'],
    views: {
      records: {
        columns: {
          topic: 'text',
          partition: 'int',
          seq: 'int',
          key: 'text',
          state: 'text',
          deliveries: 'int',
          committed_by: 'jsonb',
          headers: 'jsonb',
          body: 'jsonb',
        },
        shown: ['topic', 'seq', 'state', 'deliveries', 'body'],
        entry: { key: 'location', value: 'body' },
        message: { destination: 'topic', deliveries: 'deliveries' },
      },
    },
    start: async (context) => (await import('./kafka/server.ts')).Kafka.start(context),
  },
} satisfies Record<string, StoreDefinition>;

export type StoreName = keyof typeof DEFINITIONS;
export const STORES: Readonly<Record<StoreName, StoreDefinition>> = DEFINITIONS;
export const STORE_NAMES = Object.keys(STORES) as StoreName[];
/** Runs the SQL checks of a test that has no SQL database. */
export const DEFAULT_SQL_STORE: StoreName = 'postgres';
