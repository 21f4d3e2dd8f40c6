/**
 * Adds a server to a host: gives the text to paste into its settings, or changes the file itself.
 *
 * A change is written only if the new text, parsed again, differs from the old one in nothing but the server.
 */
import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { attempt, fail } from '../../kernel/failure.ts';
import type { Host, SettingsLanguage } from './host-table.ts';
import { jsonSettings } from './json-settings.ts';
import { type Replacement, replaceEntry } from './replace-entry.ts';
import { readSettingsFile, replaceSettingsFile } from './settings-file.ts';
import type { Server, SettingsFormat } from './settings-format.ts';
import { TOML_SETTINGS } from './toml-settings.ts';

const FORMATS: Readonly<Record<SettingsLanguage, SettingsFormat>> = {
  json: jsonSettings({ comments: false, trailingCommas: false }),
  'commented-json': jsonSettings({ comments: true, trailingCommas: false }),
  jsonc: jsonSettings({ comments: true, trailingCommas: true }),
  toml: TOML_SETTINGS,
};

/** A server under a name, and the file in which the host looks for it. */
export interface Placement {
  readonly host: Host;
  readonly file: string;
  readonly name: string;
  readonly server: Server;
}

export interface Change extends Partial<Omit<Replacement, 'server'>> {
  readonly kind: 'added' | 'replaced' | 'none';
  /** The file as it was before the first change, if this was the first. */
  readonly copy?: string | undefined;
}

type Settings = Readonly<Record<string, unknown>>;

/** The whole content of a file without other servers. */
export function settingsBlock({ host, name, server }: Placement): string {
  return FORMATS[host.language].withServer('', host.section, name, server);
}

/** The entry with that name in the host's file, in any form. */
export function presentServer({ language, section }: Host, file: string, name: string): unknown {
  const settings = objectOf(FORMATS[language].read(readSettingsFile(file).text, file), file);
  return serversIn(settings, section, file)[name];
}

export function writeSettings(placement: Placement, replaces: boolean): Change {
  const { host, file, name } = placement;
  if (!existsSync(dirname(file))) failOnFolder(placement);
  const format = FORMATS[host.language];
  const settings = readSettingsFile(file);
  const before = objectOf(format.read(settings.text, file), file);
  const present = serversIn(before, host.section, file)[name];
  const { server, ...replaced } =
    present === undefined ? { server: placement.server } : replaceEntry(present, placement.server);
  if (present !== undefined && startsAlike(present, server)) return { kind: 'none' };
  if (present !== undefined && !replaces) failOnPresent(placement, present);
  const text = format.withServer(settings.text, host.section, name, server);
  if (!addsOnlyServer(before, text, { ...placement, server })) failOnForm(placement);
  return { kind: present === undefined ? 'added' : 'replaced', copy: replaceSettingsFile(settings, text), ...replaced };
}

function serversIn(settings: Settings, section: string, file: string): Settings {
  return objectOf(settings[section] ?? {}, `${file}, ${section}`);
}

function objectOf(value: unknown, path: string): Settings {
  if (typeof value === 'object' && value !== null && !Array.isArray(value)) return value as Settings;
  return fail('file/unreadable', {
    message: 'this is not an object',
    path,
    received: JSON.stringify(value).slice(0, 80),
    expected: 'settings by their names',
    nextStep: 'Fix it there and run the command again; nothing was changed.',
  });
}

/** Hosts and people add members such as `env` or `disabled`, which do not change what is started. */
function startsAlike(present: unknown, server: Server): boolean {
  return Object.entries(server).every(([name, value]) =>
    isDeepStrictEqual((present as Settings | null)?.[name], value),
  );
}

function addsOnlyServer(before: Settings, text: string, { host, file, name, server }: Placement): boolean {
  const withoutServer = (settings: Settings): Settings => {
    return { ...settings, [host.section]: { ...(settings[host.section] as Settings | undefined), [name]: undefined } };
  };
  const after = attempt(() => FORMATS[host.language].read(text, file) as Readonly<Record<string, Settings>>);
  return (
    after.ok &&
    isDeepStrictEqual(withoutServer(after.value), withoutServer(before)) &&
    // The TOML parser makes objects without a prototype.
    isDeepStrictEqual(structuredClone(after.value[host.section]?.[name]), structuredClone(server))
  );
}

function failOnFolder({ host, file }: Placement): never {
  return fail('host/not_installed', {
    message: `the folder for the settings of ${host.title} does not exist`,
    path: dirname(file),
    nextStep: `Start ${host.title} once, which creates it, or create it yourself.`,
  });
}

function failOnPresent({ host, file, name, server }: Placement, present: unknown): never {
  return fail('host/name_taken', {
    message: `${host.title} already has a different server called ${name}`,
    path: file,
    received: inWords(present),
    expected: inWords(server),
    nextStep: `Replace it with --force, or keep both with --name ${name}-2.`,
  });
}

/** Without the environment, which may hold keys. */
function inWords(server: unknown): string {
  const { command, args, url, httpUrl, serverUrl } = (server ?? {}) as Settings;
  const words = [command ?? url ?? httpUrl ?? serverUrl, ...(Array.isArray(args) ? args : [])];
  return words.every((word) => typeof word === 'string') ? words.join(' ') : 'an entry in another form';
}

/** An inline table of TOML cannot be extended from outside. */
function failOnForm({ file, host }: Placement): never {
  return fail('file/unreadable', {
    message: `${host.section} is written in a way that leaves no room for another server`,
    path: file,
    expected: 'a table or object for each server',
    nextStep: 'Run the command without --write, and add what it prints by hand.',
  });
}
