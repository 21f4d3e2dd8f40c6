/** Embeds the outlines of all commands in the bundle, so that the program loads only the command that runs. */
import type { Plugin } from 'esbuild';
import { createProgram } from '../../src/app/cli/command-line.ts';
import { outlinesOf } from '../../src/app/cli/command-outline.ts';
import type { CliContext } from '../../src/app/cli/context.ts';
import type { ToolRegistry } from '../../src/runtime/registry/tool-registry.ts';
import { moduleFilter } from './module-filter.ts';

export async function precomputedCommands(registry: ToolRegistry): Promise<Plugin> {
  // No command runs, so the definitions need only this part of the context.
  const cli = { version: '', registry, terminal: { out: {}, err: {}, environment: {} } } as unknown as CliContext;
  const outlines = JSON.stringify(outlinesOf(await createProgram(cli, () => {})));
  const contents = `export const commandOutlines = JSON.parse(${JSON.stringify(outlines)});`;
  return {
    name: 'precomputed-commands',
    setup: (build) => {
      build.onLoad({ filter: moduleFilter('src/app/bin/command-outlines.ts') }, () => ({ contents, loader: 'js' }));
    },
  };
}
