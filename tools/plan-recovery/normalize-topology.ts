/**
 * Clusters as people write them down, brought into the one form that the schema of `plan_recovery` describes: a bare
 * list of nodes, `members` for `nodes`, `ip` for `host`, and roles and states told with the node. Unrecognised values
 * stay as they are, so that the schema refuses them.
 */
const OTHER_NAMES: Readonly<Record<string, string>> = {
  members: 'nodes',
  servers: 'nodes',
  brokers: 'nodes',
  failed: 'affected',
  down: 'affected',
  lost: 'affected',
  failed_nodes: 'affected',
  primary: 'leader',
  master: 'leader',
  new_node: 'replacement',
};
const OTHER_NAMES_OF_NODES: Readonly<Record<string, string>> = {
  ip: 'host',
  address: 'host',
  hostname: 'host',
  id: 'name',
  client_port: 'port',
};
const OWN_MEMBERS = new Set(['nodes', 'affected', 'leader', 'replacement', 'settings']);

const IN_TROUBLE =
  /down|fail|lost|dead|unreach|crash|offline|corrupt|isolat|fenced|minority|diverg|stale|full|stopped/i;
const ORDINARY =
  /^(?:up|ok|healthy|alive|online|running|streaming|follower|replica|secondary|standby|slave|voter|member)$/i;
const LEADING = /^(?:leader|primary|master)$/i;

type Members = Record<string, unknown>;

export function naturalTopology(given: unknown): unknown {
  if (Array.isArray(given)) return naturalTopology({ nodes: given });
  if (!isObject(given)) return given;
  const { nodes, affected, leader, settings, ...rest } = renamed(given, OTHER_NAMES);
  if (!Array.isArray(nodes)) return { ...rest, nodes, affected, leader, settings };
  const found: { affected: unknown[]; leader: unknown } = { affected: listOf(affected), leader };
  const plain = nodes.map((node) => (isObject(node) ? withoutRole(renamed(node, OTHER_NAMES_OF_NODES), found) : node));
  const ownSettings = Object.entries(rest).filter(([key]) => !OWN_MEMBERS.has(key));
  return {
    nodes: plain,
    ...found,
    ...('replacement' in rest ? { replacement: rest.replacement } : {}),
    settings: ownSettings.length > 0 ? { ...Object.fromEntries(ownSettings), ...(settings as Members) } : settings,
  };
}

function isObject(value: unknown): value is Members {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function listOf(value: unknown): unknown[] {
  if (value === undefined) return [];
  return Array.isArray(value) ? value : [value];
}

function renamed(members: Members, names: Readonly<Record<string, string>>): Members {
  return Object.fromEntries(
    Object.entries(members).map(([key, value]) => {
      const name = Object.hasOwn(names, key) ? (names[key] ?? key) : key;
      return [name in members ? key : name, value];
    }),
  );
}

/** The node without the role and state that were understood, which are noted in `found`. The summary names the others. */
function withoutRole(node: Members, found: { affected: unknown[]; leader: unknown }): Members {
  const { role, status, state, ...rest } = node;
  const says = (value: unknown, words: RegExp): boolean => typeof value === 'string' && words.test(value);
  const isInTrouble = says(status, IN_TROUBLE) || says(state, IN_TROUBLE);
  if (isInTrouble && !found.affected.includes(node.name)) found.affected.push(node.name);
  const isLeading = [role, status, state].some((value) => says(value, LEADING));
  if (isLeading && !isInTrouble) found.leader ??= node.name;
  const isUnderstood = (key: string, value: unknown): boolean =>
    value === undefined ||
    says(value, ORDINARY) ||
    (key !== 'role' && says(value, IN_TROUBLE)) ||
    (says(value, LEADING) && (isInTrouble || found.leader === node.name));
  const unknown = Object.entries({ role, status, state }).filter(([key, value]) => !isUnderstood(key, value));
  return { ...rest, ...Object.fromEntries(unknown.map(([key, value]) => [key, String(value).slice(0, 64) || '""'])) };
}
