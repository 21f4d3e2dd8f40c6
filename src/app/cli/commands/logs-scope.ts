/** The flags of `quorate logs` that fetch a period from the telemetry stores. */
import { existsSync, readdirSync } from 'node:fs';
import type { Command } from 'commander';
import { defined } from '../../../kernel/defined.ts';
import { fail } from '../../../kernel/failure.ts';
import type { Scope } from '../../../kernel/telemetry.ts';
import { isDirectory } from '../../../runtime/files/find-program.ts';
import { repeatable } from '../input/repeatable.ts';

export interface ScopeFlags {
  readonly sources?: string;
  readonly namespace?: string;
  readonly service: readonly string[];
  readonly save?: string;
}

const EXAMPLE = 'For example: quorate logs --sources sources.yaml --namespace shop --since 20m --save incident';

export function addScopeOptions(command: Command): Command {
  return command
    .option('--sources <file>', 'the file that lists your telemetry stores; default QUORATE_SOURCES')
    .option('--namespace <name>', 'fetch the telemetry of this namespace, instead of reading files')
    .option('--service <name>', 'fetch only this service; repeatable', repeatable, [])
    .option('--save <folder>', 'keep the fetched exports in this new folder');
}

/** Returns undefined if the command reads files. A scope without a name makes the tool list those that exist. */
export function scopeOf(
  { sources, namespace, service, save }: ScopeFlags,
  files: readonly string[],
): Scope | undefined {
  const services = service.length === 0 ? undefined : service.flatMap((names) => names.split(','));
  const [flag] = Object.keys(defined({ namespace, service: services, sources, save }));
  if (flag === undefined) return undefined;
  if (files.length > 0)
    fail('input/conflict', {
      message: `--${flag} applies to a fetch, but files are given`,
      path: `--${flag}`,
      expected: 'either files, or --namespace or --service',
      nextStep: EXAMPLE,
    });
  if (save !== undefined && existsSync(save) && !(isDirectory(save) && readdirSync(save).length === 0))
    fail('file/exists', {
      message: 'the folder is not empty',
      path: '--save',
      received: save,
      expected: 'a new or empty folder',
      nextStep: EXAMPLE,
    });
  return defined({ namespace, services });
}
