import { type Configuration, OFF, ON } from '../configuration.ts';

export const configuration: Configuration = {
  source: 'https://docs.redpanda.com/current/reference/properties/',
  decisive: {
    durability: { 'write_caching write_caching_default developer_mode': OFF },
    reads: { 'enable.idempotence': ON },
  },
  harmless: `*kafka_api* *rpc_api* rpc_server.* admin.* seed_servers* pandaproxy* schema_registry* rpk.*
    bootstrap.servers group.id auto.offset.reset auto_create_topics* linger.ms retries max.in.flight.* num.partitions
    partitions default_topic_partitions cleanup.policy segment.*`,
};
