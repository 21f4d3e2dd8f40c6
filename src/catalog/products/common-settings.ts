/** The classes of the settings that belong to no single product: containers, charts, addresses, security and logs. */
import { type Configuration, DEFAULT, OFF, ON } from './configuration.ts';

/** Data that is kept only in memory, or on a volume that goes with its container, does not outlast a clean shutdown. */
export const VOLATILE = {
  'persistence *persistence.enabled *persistentVolume.enabled *dataStorage.enabled persistent':
    /^(?!(?:false|off|no|none|disabled|0)$)/i,
  'storage *storage.type *storage.medium volume volume.type disk': /^(?!(?:memory|ram)$)/i,
  '*emptyDir* *tmpfs ephemeral in_memory *inMemory.engineConfig* unlogged* *disable*persist* *persist*disabled no_persist*':
    OFF,
};

/** These values name such storage under any name. */
export const VOLATILE_VALUE = /^(?:ephemeral|in.?memory|tmpfs|ramfs|ramdisk|emptyDir)$/i;

export const COMMON_DECISIVE: Configuration['decisive'] = {
  // Options are split off before, so this is a program with at most a file.
  availability: { 'command entrypoint': /^[\w./-]+(?:[ ,]+[\w./-]*[./]\w+)?$/ },
  roles: { 'arbiter arbiters arbiter.enabled witness witnesses witness.enabled learners observers': OFF },
  reconfiguration: { 'autoscaling.*': OFF },
  durability: { fsync: ON, ...VOLATILE },
  timing: {
    '*election_timeout* *heartbeat* *session_timeout* *request_timeout* *connect_timeout* *keepalive*': DEFAULT,
  },
  'planned failover': {
    'terminationGracePeriodSeconds stop_grace_period stop_signal lifecycle.* lifecycleHooks.*': DEFAULT,
  },
};

const anyOf = (names: string): string => `(?:${names.trim().split(/\s+/).join('|')})`;

/** Everything below such a key is harmless. The tools compare a number of members with the size of the cluster. */
const SECTIONS = `images? image_\\w+ build container_name hostname networks? network_mode expose ports volumes
  depends_on restart healthcheck ulimits cap_add env_file extra_hosts mem_limit cpus resources resources_preset
  api_version kind metadata (?:\\w+_)?(?:annotations|labels|affinity(?:_preset)?|security_context|probe) tolerations
  node_selector topology_spread_constraints priority_class_name scheduler_name pod_management_policy update_strategy
  pdb pod_disruption_budget disruption_budget service service_account automount_\\w+ rbac ingress network_policy
  volume_permissions volume_mounts (?:full)?name_override cluster_domain kube_version diagnostic_mode
  storage_class(?:_name)? access_modes? ui dashboard backups? container_ports host_network host_ipc
  allow_insecure_images service_bindings enable_service_links pod_security_policy min_ready_seconds
  revision_history_limit external_access use_external_dns sysctl cronjob vpa default_init_containers`;
const COUNTS = 'replica_count replicas instances members nodes servers node_count cluster_size bootstrap_expect';
/** These words are harmless anywhere in a name. */
const WORDS = `m?tls ssl x509 sasl ldap oauth kerberos auth authentication authorization acls? certs? certificates?
  cacert password passwd secrets? credentials encrypt encryption logging loggers? syslog log4j loglevel
  log_(?:level|format) metrics? prometheus telemetry tracing monitoring exporter jmx pprof debug heap jvm java
  xm[snx]\\w+ compression retention`;
const ENDINGS = `ports? hosts? hostname address(?:es)? addr ip ur[il]s? endpoints? listen bind dirs? datadir directory
  path file logfile pidfile socket user username token (?:api|access|license)_key (?:cluster|node|server|host)_name
  (?:cluster|node|server|client)_id (?:https?|no)_proxy namespace timezone tz (?:cache|buffer|pool|batch)_size threads
  max_connections (?:persistence|storage|volume|pvc|dir)_size persistence_name`;
/** An address or a path with such a word can reveal a member or a route that the model lacks. */
const ROLE_WORDS = 'arbiter witness learner observer voter quorum qdevice standby sync read write per';

/** The source of a regular expression for a name with `_` between its words and `.` between its keys. */
export const COMMON_HARMLESS = [
  `(?:^|\\.)${anyOf(SECTIONS)}(?:\\.|$)`,
  `^(?:spec\\.)?${anyOf(COUNTS)}$`,
  `(?:^|[._])${anyOf(WORDS)}(?:[._]|$)`,
  `^(?!(?:.*[._])?${anyOf(ROLE_WORDS)}s?[._])(?:.*[._])?${anyOf(ENDINGS).replaceAll('_', '[._]')}(?:\\.\\d+)?$`,
].join('|');
