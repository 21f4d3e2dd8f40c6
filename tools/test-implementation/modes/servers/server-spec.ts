/** Converts the commands and the configuration of a test file, or of one of its roles. */

import type { Command, ServerSpec } from '../../../../src/engines/harness/drivers/servers/server-plan.ts';
import { defined } from '../../../../src/kernel/defined.ts';
import type { FileCommand, FileServerFields } from './test-file-schema.ts';

export type ReadTemplate = (path: string) => string;

export function toSpec(fields: FileServerFields, readTemplate: ReadTemplate): ServerSpec {
  const { server = {}, client, init, setup, ready, leader, ports } = fields;
  return {
    ...toCommands({ client, init, setup, ready, leader }),
    server: toProcesses(server),
    files: mapValues(fields.files, (file) => (typeof file === 'string' ? file : readTemplate(file.from))),
    env: mapValues(fields.env, String),
    ports,
    isNonRoot: fields.non_root === true,
    stopSignal: fields.stop_signal,
  };
}

export function toProcesses(server: NonNullable<FileServerFields['server']>): ServerSpec['server'] {
  return toCommands(typeof server === 'string' || Array.isArray(server) ? { server } : server);
}

export function toCommands(commands: Readonly<Record<string, FileCommand | undefined>>): Record<string, Command> {
  return mapValues(defined(commands) as Record<string, FileCommand>, toCommand);
}

export function toCommand(command: FileCommand): Command {
  return typeof command === 'string' ? command : command.map(String);
}

function mapValues<From, To>(record: Readonly<Record<string, From>>, map: (value: From) => To): Record<string, To> {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value)]));
}
