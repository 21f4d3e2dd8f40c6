/** The behavior of a Redis or Valkey server on SIGTERM, after `prepareForShutdown` and `finishShutdown` in server.c. */
import { flag, integer, type Setting, type SettingValues } from '../../../engines/protocols/settings.ts';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import { type Configuration, OFF, ON } from '../configuration.ts';
import { isBefore } from '../releases.ts';

const OMITTED = 'default';
const WAIT_S = 10;
const FLAGS = /^(?:(?:default|save|nosave|now|force|safe|failover)(?: +|$))+$/i;
const DIRECTIVE = /^(save|appendonly|shutdown-on-sigterm) +(""|''|\d[\d ]*|yes|no|nosave)$/;
const SCHEDULE = /[1-9]|^(?:yes|on|true|enabled)$/i;
/** A list of save lines is joined with commas, and an empty last line removes the others. */
const NO_SCHEDULE = /(?:^|,)[\s"'\\]*$|^(?:no|none|off|false|disabled|0)$/i;

const SAVE = {
  name: 'save',
  kind: 'text',
  default: OMITTED,
  form: 'pairs of seconds and changes, such as "3600 1", or "" for no snapshots',
  description: 'schedules snapshots',
} as const;
const ON_SIGTERM = {
  name: 'shutdown-on-sigterm',
  kind: 'text',
  default: OMITTED,
  form: 'default, or any of save, nosave, now, force, safe and failover',
  description: 'overrides whether a shutdown saves a snapshot and waits for the replicas',
} as const;
const TIMEOUT = integer('shutdown-timeout', WAIT_S, [0, 3600])('is the longest wait in seconds for the replicas');

export const SHUTDOWN_OPTIONS: readonly (Setting & { readonly unitMs?: number })[] = [
  flag('appendonly', false)('logs every write to disk'),
  SAVE,
  ON_SIGTERM,
  { ...TIMEOUT, unitMs: 1000 },
];

/** The other names with which container images and callers turn snapshots off. A simulated shutdown is a SIGTERM. */
export const SNAPSHOT_SWITCHES: NonNullable<Configuration['decisive']['durability']> = {
  'rdb rdb_enabled snapshot snapshots snapshotting': /^(?!(?:false|off|no|none|disabled|0)$)/i,
  'shutdown-on-sigint': /^(?!.*\b(?:nosave|now)\b)/i,
  'rdb_policy_disabled *.rdb_policy_disabled': OFF,
};

/** Reads a directive that is given whole, as a name or as the only line of a file. */
export function expandShutdownDirective(name: string, value: string): SettingValues | undefined {
  const [, directive, argument = ''] = DIRECTIVE.exec(name) ?? DIRECTIVE.exec(value) ?? [];
  return directive === undefined ? undefined : { [directive]: argument };
}

/** The protocol settings for the values of `SHUTDOWN_OPTIONS`. Omitted options leave the protocol's defaults. */
export function shutdownMechanisms(values: SettingValues, release: string | undefined): SettingValues {
  const flags = readFlags(String(values[ON_SIGTERM.name]));
  const isScheduled = readSchedule(String(values.save));
  const saves = flags.includes('nosave') ? false : flags.includes('save') || isScheduled;
  const waitS = flags.includes('now') || isBefore(release, '7.0') ? 0 : Number(values[TIMEOUT.name]);
  return {
    ...(saves !== undefined && { shutdown_snapshot: saves }),
    ...(waitS !== WAIT_S && { shutdown_wait_ms: 1000 * waitS }),
  };
}

export const unsaved: NonNullable<Configuration['unsaved']> = (given) => {
  const flags = given(ON_SIGTERM.name)?.toLowerCase().split(' ') ?? [];
  const isOff = flags.includes('nosave') || (!flags.includes('save') && NO_SCHEDULE.test(given('save') ?? OMITTED));
  return isOff && !ON.test(given('appendonly') ?? '') ? ['save', ON_SIGTERM.name, 'appendonly'] : [];
};

/** For a product whose shutdown is not simulated. `simulated` has `shutdown_snapshot` only if no file keeps the data. */
export function unsavedShutdown(simulated: SettingValues): string | undefined {
  if (simulated.shutdown_snapshot !== 'false') return undefined;
  return 'With appendonly no and no shutdown snapshot (save, shutdown-on-sigterm), a master that restarts before a failover loses its data, and its replicas copy it.';
}

/** An older server drops the default schedule when it reads any configuration, so an omitted `save` is ambiguous. */
export function undecidedShutdown(simulated: SettingValues, release: string | undefined): string | undefined {
  if (!isBefore(release, '6.2') || 'shutdown_snapshot' in simulated || simulated.persistent === 'true')
    return undefined;
  return 'Before Redis 6.2, a shutdown saves nothing if the configuration has no save line, so add save to the settings.';
}

function readFlags(value: string): string[] {
  return FLAGS.test(value) ? value.toLowerCase().split(' ') : failOn(ON_SIGTERM, value);
}

/** Undefined for the default schedule. */
function readSchedule(value: string): boolean | undefined {
  if (value === OMITTED) return undefined;
  if (NO_SCHEDULE.test(value)) return false;
  return SCHEDULE.test(value) || failOn(SAVE, value);
}

function failOn({ name, form }: typeof SAVE | typeof ON_SIGTERM, value: string): never {
  return fail('input/invalid', {
    message: `the setting ${name} has an unsupported value`,
    path: `settings.${name}`,
    received: renderReceived(value),
    expected: form,
    nextStep: `Pass the value that CONFIG GET ${name} prints.`,
  });
}
