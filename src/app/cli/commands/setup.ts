/**
 * `quorate setup`: configures an MCP host to start this installation of quorate. This file only parses the options; the
 * host definitions are in `src/app/setup`.
 */

import { resolve } from 'node:path';
import type { Command } from 'commander';
import { fail } from '../../../kernel/failure.ts';
import { readSourcesFile } from '../../../runtime/sources/sources-file.ts';
import { writeSettings } from '../../setup/add-server.ts';
import { findHost, hostFile } from '../../setup/find-host.ts';
import { HOSTS } from '../../setup/host-table.ts';
import { instructions, report } from '../../setup/instructions.ts';
import { startCommand } from '../../setup/start-command.ts';
import type { CliContext } from '../context.ts';
import { addCommand } from '../help.ts';

interface SetupFlags {
  readonly write?: true;
  readonly force?: true;
  readonly reset?: true;
  readonly name: string;
  readonly file?: string;
  readonly files?: readonly string[];
  readonly run?: string;
  readonly sources?: string;
}

/**
 * Every host accepts these names; with the longest tool name they stay within the 60 characters that some hosts allow.
 */
const SERVER_NAME = /^[a-z0-9][a-z0-9_-]{0,31}$/i;

export function addSetupCommand(program: Command, { terminal, installation }: CliContext): void {
  addCommand(program, 'setup', {
    summary: 'add the MCP server to Claude, Cursor, VS Code and others',
    description:
      'Prints the settings that make an MCP host start this installation of quorate, and the file they belong in. With --write, adds them to that ' +
      'file: the rest of the file is preserved, and a backup is made before the first change.\n\n' +
      `Hosts: ${Object.keys(HOSTS).join(', ')}.`,
    examples: [
      ['quorate setup cursor', 'print the settings to paste and the file path'],
      ['quorate setup claude-desktop --write --files .', 'add the server and let calls read files in this folder'],
      ['quorate setup codex --write --run .', 'also let the test tools run the programs in this folder'],
      ['quorate setup vscode --write --file .vscode/mcp.json', 'configure a single project'],
    ],
  })
    .argument('<host>', 'the program that will start the server')
    .option('--write', "add the server to the host's settings file")
    .option('--files <folder>', 'let calls read files in this folder; repeatable', collect)
    .option('--run <folder>', 'let the test tools start the programs in this folder', onlyOnce)
    .option('--sources <file>', 'let interpret_logs fetch from the telemetry stores in this file')
    .option('--name <name>', 'name of the server in the host', 'quorate')
    .option('--file <file>', "settings file to use instead of the host's default")
    .option(
      '--force',
      'with --write: replace a server of the same name; an existing quorate entry keeps its env and other options',
    )
    .option('--reset', 'with --force: keep nothing from the old entry, which revokes its --files, --run and --sources')
    .action((name: string, flags: SetupFlags) => {
      const definition = findHost(name);
      // The host's own command would write to its default file.
      const host = flags.file === undefined ? definition : { ...definition, addCommand: undefined };
      if (flags.sources !== undefined) readSourcesFile(flags.sources);
      const server = {
        ...host.extraFields,
        ...startCommand(installation, flags.files ?? [], flags.run, flags.sources),
      };
      const file =
        flags.file === undefined
          ? hostFile(host, { ...installation, environment: terminal.environment })
          : resolve(flags.file);
      const placement = { host, file, name: serverName(flags.name), server };
      if (flags.force === true && flags.write !== true) terminal.err.write('--force has no effect without --write.\n');
      if (flags.reset === true && flags.force !== true) terminal.err.write('--reset has no effect without --force.\n');
      const force = flags.force === true;
      terminal.out.write(
        flags.write === true
          ? report(placement, writeSettings(placement, force, force && flags.reset === true))
          : instructions(placement, installation.platform),
      );
    });
}

function collect(value: string, earlier: readonly string[] = []): readonly string[] {
  return [...earlier, value];
}

function onlyOnce(folder: string, earlier: string | undefined): string {
  if (earlier === undefined) return folder;
  return fail('input/conflict', {
    message: '--run takes one folder',
    path: '--run',
    received: `${JSON.stringify(earlier)} and ${JSON.stringify(folder)}`,
    expected: 'one folder',
    nextStep: 'Specify a folder that contains both.',
  });
}

function serverName(name: string): string {
  if (SERVER_NAME.test(name)) return name;
  return fail('input/invalid', {
    message: 'hosts do not accept this server name',
    path: '--name',
    received: JSON.stringify(name.slice(0, 80)),
    expected: 'up to 32 letters, digits, "-" and "_"',
    nextStep: 'For example: --name quorate-2',
  });
}
