/**
 * Normalizes informal topologies to the form that the `plan_recovery` schema describes. Accepts a bare list of nodes,
 * aliases such as `members` for `nodes` and `ip` for `host`, and per-node roles and states. Unrecognized values are
 * left unchanged for the schema to reject.
 */
import { isObject } from '../../src/kernel/defined.ts';
import { slugify } from '../../src/kernel/slugify.ts';

const FIELD_ALIASES: Readonly<Record<string, string>> = {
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
const NODE_FIELD_ALIASES: Readonly<Record<string, string>> = {
  ip: 'host',
  address: 'host',
  hostname: 'host',
  id: 'name',
  client_port: 'port',
};
const TOPOLOGY_FIELDS = new Set(['nodes', 'affected', 'leader', 'replacement', 'settings']);

/**
 * Matches a state that has one of `states` as a whole word, unlike "successfully synced". The state must be neither
 * negated ("not down") nor over ("failed over", "crashed, now up").
 */
export function statePattern(states: string): RegExp {
  const negated = String.raw`\b(?:no|not|never)-(?:\w+-)?(?:${states})\b`;
  const ended = String.raw`(?<!not-)\b(?:over|up|ok|healthy|recovered|running)\b`;
  return new RegExp(String.raw`^(?!.*(?:${negated}|${ended})).*\b(?:${states})\b`);
}

const FAILED_STATE = statePattern(
  '(?:[so]|shut)?down|fail(?:ed|ing|ure)?|lost|dead|unreachable|crash(?:ed|ing|loop(?:backoff|ing)?)?|offline|corrupt(?:ed|ion)?|stopped',
);
const NORMAL_STATE =
  /^(?:up|ok|healthy|alive|online|running|streaming|follower|replica|secondary|standby|slave|voter|member)$/i;
const LEADER_ROLE = /^(?:leader|primary|master)$/i;

type JsonObject = Record<string, unknown>;

export function normalizeTopology(input: unknown): unknown {
  if (Array.isArray(input)) return normalizeTopology({ nodes: input });
  if (!isObject(input)) return input;
  const { nodes, affected, leader, settings, ...rest } = applyAliases(input, FIELD_ALIASES);
  if (!Array.isArray(nodes)) return { ...rest, nodes, affected, leader, settings };
  const named = nodes.map((node) => (isObject(node) ? applyAliases(node, NODE_FIELD_ALIASES) : node));
  const roles = rolesOf(named.filter(isObject), { affected: listOf(affected), leader });
  const plain = named.map((node) => (isObject(node) ? withoutRole(node, roles) : node));
  const ownSettings = Object.entries(rest).filter(([key]) => !TOPOLOGY_FIELDS.has(key));
  const all = ownSettings.length > 0 ? { ...Object.fromEntries(ownSettings), ...(settings as JsonObject) } : settings;
  return {
    ...withNodeSettings(plain, isObject(all) ? withTextValues(all) : all),
    ...roles,
    ...('replacement' in rest ? { replacement: rest.replacement } : {}),
  };
}

/** Converts booleans and lists of names, which the schema does not accept as settings, to text. */
function withTextValues(settings: JsonObject): JsonObject {
  const isText = (value: unknown): boolean =>
    typeof value === 'boolean' ||
    (Array.isArray(value) && value.length > 0 && value.every((item) => typeof item === 'string'));
  return Object.fromEntries(
    Object.entries(settings).map(([name, value]) => [name, isText(value) ? String(value) : value]),
  );
}

/** Moves settings that are given by node name, such as `{port: {a: 2379, b: 2479}}`, to those nodes. */
function withNodeSettings(nodes: readonly unknown[], settings: unknown): { nodes: unknown; settings: unknown } {
  if (!isObject(settings)) return { nodes, settings };
  const objects = nodes.map((node) => (isObject(node) ? node : { name: node }));
  const isNodeName = (name: string): boolean => objects.some((node) => node.name === name);
  const byNode = Object.entries(settings).filter(
    (entry): entry is [string, JsonObject] => isObject(entry[1]) && Object.keys(entry[1]).every(isNodeName),
  );
  if (byNode.length === 0) return { nodes, settings };
  const settingsOf = (name: string): [string, unknown][] =>
    byNode.flatMap(([key, values]) => (Object.hasOwn(values, name) ? [[key, values[name]]] : []));
  return {
    nodes: objects.map((node) => ({ ...Object.fromEntries(settingsOf(String(node.name))), ...node })),
    settings: Object.fromEntries(Object.entries(settings).filter(([key]) => byNode.every(([each]) => each !== key))),
  };
}

function listOf(value: unknown): unknown[] {
  if (value === undefined) return [];
  return Array.isArray(value) ? value : [value];
}

function applyAliases(object: JsonObject, names: Readonly<Record<string, string>>): JsonObject {
  return Object.fromEntries(
    Object.entries(object).map(([key, value]) => {
      const name = Object.hasOwn(names, key) ? (names[key] ?? key) : key;
      return [name in object ? key : name, value];
    }),
  );
}

interface Roles {
  readonly affected: unknown[];
  readonly leader: unknown;
}

/** Returns the nodes that have failed, and the leader. Of several leaders, one that has not failed has priority. */
function rolesOf(nodes: readonly JsonObject[], given: Roles): Roles {
  const failed = nodes.filter(({ status, state }) => matches(status, FAILED_STATE) || matches(state, FAILED_STATE));
  const affected = [
    ...given.affected,
    ...failed.map(({ name }) => name).filter((name) => !given.affected.includes(name)),
  ];
  const leaders = nodes.filter(({ role, status, state }) =>
    [role, status, state].some((each) => matches(each, LEADER_ROLE)),
  );
  const isHealthy = ({ name, status, state }: JsonObject): boolean =>
    !affected.includes(name) && [status, state].every((each) => each === undefined || isNormal(each));
  return { affected, leader: given.leader ?? (leaders.find(isHealthy) ?? leaders[0])?.name };
}

/** Removes the role and state that `roles` represents. An input rule or the summary handles the others. */
function withoutRole(node: JsonObject, roles: Roles): JsonObject {
  const { role, status, state, ...rest } = node;
  const isRecognized = (key: string, value: unknown): boolean =>
    value === undefined ||
    matches(value, NORMAL_STATE) ||
    (key !== 'role' && matches(value, FAILED_STATE)) ||
    (matches(value, LEADER_ROLE) && [roles.leader, ...roles.affected].includes(node.name));
  const unknown = Object.entries({ role, status, state }).filter(([key, value]) => !isRecognized(key, value));
  return { ...rest, ...Object.fromEntries(unknown.map(([key, value]) => [key, String(value).slice(0, 64) || '""'])) };
}

function isNormal(value: unknown): boolean {
  return matches(value, NORMAL_STATE) || matches(value, LEADER_ROLE);
}

function matches(value: unknown, pattern: RegExp): boolean {
  return typeof value === 'string' && pattern.test(slugify(value));
}
