/**
 * The settings of a protocol, declared as data, so that tools list them, check them and say what they mean.
 */
import { fail, renderReceived } from '../../kernel/failure.ts';

interface SettingText {
  /** snake_case, with its unit last: `election_timeout_min_ms`. */
  readonly name: string;
  /** What it does, in one sentence. */
  readonly description: string;
}

export type Setting =
  | (SettingText & { readonly kind: 'boolean'; readonly standard: boolean })
  | (SettingText & {
      readonly kind: 'integer' | 'number';
      readonly standard: number;
      readonly min: number;
      readonly max: number;
    })
  | (SettingText & { readonly kind: 'choice'; readonly standard: string; readonly options: readonly string[] })
  /** Free text that the protocol's `configure` reads; `form` says what it may be. */
  | (SettingText & { readonly kind: 'text'; readonly standard: string; readonly form: string });

export type SettingValue = boolean | number | string;

type Flag = Setting & { readonly kind: 'boolean' };
type Numeric = Setting & { readonly kind: 'integer' | 'number' };
type Choice<Word extends string> = Setting & { readonly kind: 'choice'; readonly options: readonly Word[] };
type Range = readonly [min: number, max: number];

/** Ends of ranges. */
export const MINUTE_MS = 60_000;
export const TEN_MINUTES_MS = 600_000;
export const HOUR_MS = 3_600_000;

/** Settings by the member of the config that they fill: `{ heartbeatMs: integer('heartbeat_ms', 50, …) }`. */
export type DeclaredSettings = Readonly<Record<string, Setting>>;

/** What `valuesOf` reads. */
export type DeclaredValues<Declared extends DeclaredSettings> = {
  readonly [Member in keyof Declared]: Declared[Member] extends Flag
    ? boolean
    : Declared[Member] extends Choice<infer Word>
      ? Word
      : Declared[Member] extends Numeric
        ? number
        : string;
};

/** Each takes what the setting is, and then what it does: `flag('pre_vote', false)('asks whether …')`. */
type Described<Kind> = (description: string) => Kind;

export function flag(name: string, standard: boolean): Described<Flag> {
  return (description) => ({ name, kind: 'boolean', standard, description });
}

export function integer(name: string, standard: number, [min, max]: Range): Described<Numeric> {
  return (description) => ({ name, kind: 'integer', standard, min, max, description });
}

export function decimal(name: string, standard: number, [min, max]: Range): Described<Numeric> {
  return (description) => ({ name, kind: 'number', standard, min, max, description });
}

/** The first option is standard, unless another is named. */
export function choice<const Word extends string>(
  name: string,
  options: readonly [Word, ...Word[]],
  standard: Word = options[0],
): Described<Choice<Word>> {
  return (description) => ({ name, kind: 'choice', standard, options, description });
}

/** The members of a config that are settings as they are. */
export function valuesOf<const Declared extends DeclaredSettings>(
  declared: Declared,
  values: SettingValues,
): DeclaredValues<Declared> {
  const read = Object.entries(declared).map(([member, { name }]) => [member, values[name]]);
  return Object.fromEntries(read) as DeclaredValues<Declared>;
}

/** Values by name, every declared setting present. */
export type SettingValues = Readonly<Record<string, SettingValue>>;

/** Values as callers write them, as text: {"pre_vote": false} means {"pre_vote": "false"}. */
export function settingTexts(values: SettingValues): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, String(value)]));
}

/** The standard value of every setting. */
export function standardSettings(settings: readonly Setting[]): SettingValues {
  return Object.fromEntries(settings.map(({ name, standard }) => [name, standard]));
}

/** What the input calls them: a protocol has settings, a reference model its config. */
type SettingsMember = 'settings' | 'config';

/** Reads values given as text, e.g. `{"pre_vote": "false"}`, over the standard ones. */
export function readSettings(
  protocol: string,
  settings: readonly Setting[],
  given: Readonly<Record<string, string>>,
  member: SettingsMember = 'settings',
): SettingValues {
  const read = Object.entries(given).map(([name, text]) => {
    const setting = settingNamed(settings, name);
    return [
      setting?.name ?? name,
      setting === undefined ? failUnknown(protocol, settings, name, member) : readSetting(setting, text, member),
    ] as const;
  });
  return { ...standardSettings(settings), ...Object.fromEntries(read) };
}

/** `min_insync_replicas` is min.insync.replicas, and `read_concern` readConcern. */
export function settingNamed(settings: readonly Setting[], given: string): Setting | undefined {
  const letters = (name: string): string => name.toLowerCase().replaceAll(/[._-]/g, '');
  return settings.find(({ name }) => letters(name) === letters(given));
}

function readSetting(setting: Setting, text: string, member: SettingsMember): SettingValue {
  if (setting.kind === 'boolean')
    return text === 'true' || (text === 'false' ? false : failSetting(setting, text, member));
  if (setting.kind === 'choice') return setting.options.includes(text) ? text : failSetting(setting, text, member);
  if (setting.kind === 'text') return text;
  const value = text.trim() === '' ? Number.NaN : Number(text);
  const isInRange = value >= setting.min && value <= setting.max;
  const isRightKind = setting.kind === 'number' || Number.isInteger(value);
  return isInRange && isRightKind ? value : failSetting(setting, text, member);
}

function failSetting(setting: Setting, text: string, member: SettingsMember): never {
  return fail('input/invalid', {
    message: `the setting ${setting.name} has an invalid value`,
    path: `${member}.${setting.name}`,
    received: renderReceived(text),
    expected: expectedOf(setting),
    nextStep: `Give e.g. {"${member}":{"${setting.name}":"${setting.standard}"}}; it ${setting.description}.`,
  });
}

/** What a setting accepts, in words. */
export function expectedOf(setting: Setting): string {
  if (setting.kind === 'boolean') return 'true or false';
  if (setting.kind === 'choice') return `one of ${setting.options.join(', ')}`;
  if (setting.kind === 'text') return setting.form;
  return `${setting.kind === 'integer' ? 'an integer' : 'a number'} from ${setting.min} to ${setting.max}`;
}

function failUnknown(protocol: string, settings: readonly Setting[], name: string, member: SettingsMember): never {
  return fail('input/invalid', {
    message: `${protocol} has no such setting`,
    path: `${member}.${name}`,
    received: renderReceived(name),
    expected: settings.length === 0 ? 'no settings' : `one of ${settings.map((each) => each.name).join(', ')}`,
    nextStep:
      settings[0] === undefined
        ? `Leave ${member} out.`
        : `Give e.g. {"${member}":{"${settings[0].name}":"${settings[0].standard}"}}, or leave it out.`,
  });
}
