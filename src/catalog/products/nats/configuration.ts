import { type Configuration, DEFAULT, OFF, ON } from '../configuration.ts';

export const configuration: Configuration = {
  source: 'https://github.com/nats-io/nats-server/blob/1787eee035cf0253c201fa0f05afad92b6f296dc/server/opts.go',
  decisive: {
    availability: {
      // Gateways and leaf nodes can extend the meta group beyond the cluster.
      'gateway.* leaf*.remotes* extension_hint placement.* mirror mirror.name sources*': DEFAULT,
      sealed: OFF,
    },
    roles: { 'jetstream.enable jetstream.enabled': ON, jetstream: /^(?!false|off|no|disable)/i },
    durability: { storage: /^file$/i, persist_mode: /^default$/i, no_ack: OFF },
    reads: { mirror_direct: OFF },
  },
  harmless: `cluster.routes* cluster.no_advertise http max_payload max_pending max_mem* max_file* max_msg* max_bytes
    max_age max_consumers subjects discard duplicate_window description accounts.* system_account websocket.* trace
    logtime natsFilename resourceType connz routez subz varz`,
};
