/** The sources of a call. The file is read again for each call, and the code of the stores is loaded by the first fetch. */

import { createHash } from 'node:crypto';
import { constants, copyFile, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { canonicalJson } from '../../kernel/canonical-json.ts';
import { defined } from '../../kernel/defined.ts';
import { fail } from '../../kernel/failure.ts';
import {
  type FetchManifest,
  type FetchOptions,
  type FetchRequest,
  type KeptFetch,
  MANIFEST_FILE,
  type Scope,
  type TelemetrySources,
} from '../../kernel/telemetry.ts';
import { createDirectory } from '../files/create-directory.ts';
import { createTextFiles } from '../files/text-files.ts';
import { withStoreErrors } from '../store/stored-files.ts';
import { hideCredentials } from './credential-variables.ts';
import { expireFetches, fetchDirectory, newFolder } from './kept-fetches.ts';
import type { SourcesConfig } from './sources-schema.ts';

export interface SourcesOptions {
  /** The operator's file. Without it, there are no sources. */
  readonly file: string | undefined;
  readonly stateDirectory: string;
  /** A folder that gets a lasting copy of the fetch that the call uses. Only the command line sets it. */
  readonly saveFolder?: string | undefined;
}

const EXPIRY_INTERVAL_MS = 60_000;

/** For a process that serves many calls. It validates the file, and removes the fetches as they expire. */
export async function prepareSources(file: string, stateDirectory: string): Promise<void> {
  setInterval(() => expireFetches(fetchDirectory(stateDirectory), Date.now()), EXPIRY_INTERVAL_MS).unref();
  hideCredentials((await import('./sources-file.ts')).readSourcesFile(file), process.env);
}

export function createSources({ file, stateDirectory, saveFolder }: SourcesOptions): TelemetrySources | undefined {
  if (!file) return undefined;
  const directory = fetchDirectory(stateDirectory);
  const readConfig = async (): Promise<SourcesConfig> => (await import('./sources-file.ts')).readSourcesFile(file);
  return {
    nowMs: Date.now,
    open: async (scope, choose, options) => {
      const config = await readConfig();
      const key = keyOf(config, scope);
      const folders = expireFetches(directory, Date.now()).filter((each) => each.key === key);
      // Another process may remove a fetch at any time.
      const kept = (await Promise.all(folders.map(({ path }) => openFetch(path).catch(() => [])))).flat();
      const chosen = choose(kept.map(({ manifest }) => manifest));
      const fetch =
        kept.find(({ manifest }) => manifest === chosen) ??
        (await withStoreErrors(directory, () =>
          fetchInto(
            newFolder(directory, key, Date.now(), 60_000 * config.keep_minutes),
            config,
            chosen as FetchRequest,
            options,
          ),
        ));
      if (saveFolder !== undefined) await save(fetch, saveFolder);
      return fetch;
    },
  };
}

type StoredFetch = KeptFetch & { readonly folder: string };

async function fetchInto(
  folder: string,
  config: SourcesConfig,
  request: FetchRequest,
  options: FetchOptions,
): Promise<StoredFetch> {
  const { scope, period, asked } = request;
  const fetchedMs = Date.now();
  try {
    await createDirectory(folder);
    const stores = await (await import('./fetch-period.ts')).fetchPeriod(config, request, options, folder);
    const manifest: FetchManifest = { version: 1, scope, period, asked, fetchedMs, stores };
    await writeFile(join(folder, MANIFEST_FILE), `${JSON.stringify(manifest, undefined, 2)}\n`, { mode: 0o600 });
    return await openFetch(folder);
  } catch (error) {
    await rm(folder, { recursive: true, force: true });
    throw error;
  }
}

function keyOf({ sources }: SourcesConfig, { namespace, services }: Scope): string {
  const identity = [
    JSON.stringify(sources),
    defined({ namespace, services: services && [...new Set(services)].sort() }),
  ];
  return createHash('sha256').update(canonicalJson(identity)).digest('hex').slice(0, 16);
}

async function openFetch(folder: string): Promise<StoredFetch> {
  const manifest = JSON.parse(await readFile(join(folder, MANIFEST_FILE), 'utf8')) as FetchManifest;
  const paths = (await readdir(folder)).filter((name) => name !== MANIFEST_FILE).sort();
  return { folder, manifest, paths, files: createTextFiles([folder]) };
}

async function save({ folder, paths }: StoredFetch, target: string): Promise<void> {
  try {
    await createDirectory(target);
    // The manifest comes first, so that a partial copy never passes for plain exports.
    for (const name of [MANIFEST_FILE, ...paths])
      await copyFile(join(folder, name), join(target, name), constants.COPYFILE_EXCL);
  } catch (error) {
    fail('file/unwritable', {
      message: `the fetch cannot be saved (${(error as NodeJS.ErrnoException).code})`,
      path: '--save',
      received: target,
      nextStep: 'Choose a new folder in which you can write.',
    });
  }
}
