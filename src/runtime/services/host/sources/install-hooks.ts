/** Loads the hooks into the Node.js and Python processes of an actor. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ProcessSpec } from '../../../processes/start-process.ts';
import type { Host, Variables } from '../launcher.ts';
import { HOOK_SOURCES } from './hook-sources.generated.ts';

/** Returns their new folder. */
export function writeHooks(host: Host): string {
  const folder = host.folder('sources');
  for (const [name, text] of Object.entries(HOOK_SOURCES)) writeFileSync(join(folder, name), text);
  return folder;
}

/** Keeps the user's own options. Python selects its hook by the `variables`. */
export function withHooks(
  spec: ProcessSpec,
  folder: string,
  nodeHook: string | undefined,
  variables: Variables,
): ProcessSpec {
  const env = {
    ...spec.env,
    ...variables,
    ...(nodeHook && {
      NODE_OPTIONS: `--require ${JSON.stringify(join(folder, nodeHook))} ${spec.env.NODE_OPTIONS ?? ''}`,
    }),
    PYTHONPATH: [folder, spec.env.PYTHONPATH].filter(Boolean).join(':'),
  };
  return { ...spec, env };
}
