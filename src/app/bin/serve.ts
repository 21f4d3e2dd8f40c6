/**
 * Starts the MCP server in this process, over standard input and output or over HTTP.
 */

import packageJson from '../../../package.json' with { type: 'json' };
import { bibliography } from '../../catalog/knowledge/bibliography.ts';
import { GLOSSARY } from '../../catalog/knowledge/knowledge.generated.ts';
import { FailureError, fail } from '../../kernel/failure.ts';
import { rootsOfDirectory } from '../../runtime/files/text-files.ts';
import { homeDirectory } from '../../runtime/files/user-account.ts';
import { removeSecrets } from '../../runtime/processes/program-environment.ts';
import { withoutPrograms, withSources } from '../../runtime/registry/tool-groups.ts';
import { prepareSources } from '../../runtime/sources/telemetry-sources.ts';
import { createFileRunStore } from '../../runtime/store/run-store.ts';
import { runDirectory, stateDirectory } from '../../runtime/store/state-directory.ts';
import { withDefaultFormat } from '../../runtime/threads/response-format.ts';
import { createPooledExecutor } from '../../runtime/threads/worker-pool.ts';
import { AGENT_TEXT } from '../agent/persona.generated.ts';
import type { HttpOptions, ServeOptions } from '../cli/commands/serve-options.ts';
import { ForwardingExecutor } from '../linux/forwarding-executor.ts';
import type { PoolOptions } from '../linux/protocol.ts';
import { INSTRUCTIONS } from '../mcp/instructions.ts';
import { createLogger } from '../mcp/logger.ts';
import { PROMPTS } from '../mcp/prompts.generated.ts';
import { restrictToTools } from '../mcp/served-content.ts';
import { createServerFactory } from '../mcp/server.ts';
import type { ServerDependencies } from '../mcp/server-dependencies.ts';
import { SIGNALS, serveOverStdio } from '../mcp/stdio.ts';
import { extensionSettings, withSettingsAdvice } from '../setup/extension-settings.ts';
import { listedTools } from './listed-tools.ts';
import { type LimitOverrides, parseServerLimits } from './server-limits.ts';

type BaseDependencies = Pick<ServerDependencies, 'registry' | 'executor' | 'runs' | 'version' | 'usesClientRoots'>;

/** Resolves when the server has stopped. Calls run in worker threads whose entry file is `program`. */
export async function serveInProcess(
  {
    http,
    tools,
    fileRoots,
    missingFolders,
    programsFolder: runFlag,
    sourcesFile: sourcesFlag,
    stores,
    answers,
    limits = [],
    warnings = [],
  }: ServeOptions,
  program: string,
): Promise<void> {
  const state = stateDirectory(process.env);
  removeSecrets([http?.bearerToken]);
  const settings =
    http === undefined ? extensionSettings(process.env, process.cwd(), homeDirectory(), missingFolders) : undefined;
  const overrides = parseServerLimits([...(settings?.limits ?? []), ...limits], http !== undefined);
  const programsFolder = runFlag ?? settings?.runFolder;
  // A variable in the operator's shell must not open the stores to remote callers.
  const inherited = settings === undefined && http === undefined ? process.env.QUORATE_SOURCES || undefined : undefined;
  const sourcesFile = sourcesFlag ?? settings?.sourcesFile ?? inherited;
  // A host hides why an extension did not start, so there a call reports an invalid file.
  if (sourcesFile !== undefined)
    await prepareSources(sourcesFile, state).catch((error: unknown) => {
      if (settings === undefined) throw error;
    });
  // HTTP callers may be remote, so the working directory is not exposed to them by default.
  const roots = fileRoots ?? (http === undefined ? rootsOfDirectory(process.cwd()) : []);
  const executor = new ForwardingExecutor(listedTools, process.env, {
    ...overrides.pool,
    workerScript: program,
    stateDirectory: state,
    fileRoots: [...roots, ...(settings?.readFolders ?? [])],
    programsFolder,
    sourcesFile,
    stores,
    warmTools: ['test_service'],
    longTools: listedTools.tools.filter(({ isLongRunning }) => isLongRunning === true).map(({ name }) => name),
  });
  const runs = createFileRunStore({ directory: runDirectory(state), nowMs: Date.now });
  const listsTests = programsFolder !== undefined || settings?.alwaysListsTests === true;
  const listed = sourcesFile === undefined ? listedTools : withSources(listedTools);
  const base: BaseDependencies = {
    registry: listsTests ? listed : withoutPrograms(listed, settings?.advice['program/not_allowed']),
    executor: withDefaultFormat(answers ?? 'concise', withSettingsAdvice(settings, executor)),
    runs: { ...runs, describe: (id) => runs.describe(id).catch((error) => executor.describeRemoteRun(id, error)) },
    version: packageJson.version,
    usesClientRoots: http === undefined && settings === undefined && fileRoots === undefined && roots.length === 0,
  };
  // Only the operator sees the HTTP log, so requests are logged by default.
  const environment = http === undefined ? process.env : { QUORATE_LOG: 'info', ...process.env };
  const dependencies = dependenciesOf(base, environment, tools);
  for (const warning of [...warnings, ...(settings?.warnings ?? [])]) dependencies.logger.warn(warning);
  if (http === undefined) return serveOverStdio(dependencies, process);
  return serveHttpUntilSignal({ ...http, limits: overrides.http }, dependencies);
}

/** Serves another quorate, which has chosen the options of the pool and the working directory. */
export function serveForwardedCalls(pool: PoolOptions, program: string): Promise<void> {
  const state = stateDirectory(process.env);
  const executor = createPooledExecutor({
    ...pool,
    workerScript: program,
    stateDirectory: state,
    programsFolder: process.cwd(),
  });
  const runs = createFileRunStore({ directory: runDirectory(state), nowMs: Date.now });
  // No client waits for the running calls once the input has ended.
  process.stdin.once('end', () => void executor.close());
  return serveOverStdio(
    dependenciesOf({ registry: listedTools, executor, runs, version: packageJson.version }),
    process,
  );
}

/** Builds the server dependencies, restricted to `tools` if given. */
export function dependenciesOf(base: BaseDependencies, environment: NodeJS.ProcessEnv = {}, tools?: readonly string[]) {
  return {
    ...base,
    ...restrictToTools({ registry: base.registry, prompts: PROMPTS, agentCard: AGENT_TEXT }, tools),
    instructions: INSTRUCTIONS,
    knowledge: { bibliography: bibliography(), glossary: GLOSSARY },
    logger: createLogger(environment),
  };
}

/** The first signal drains running calls; a second signal exits immediately. */
async function serveHttpUntilSignal(
  options: HttpOptions & { readonly limits: LimitOverrides['http'] },
  dependencies: ServerDependencies & { readonly logger: ReturnType<typeof createLogger> },
): Promise<void> {
  const { serveOverHttp } = await import('../mcp/http/serve-over-http.ts');
  const { logger, executor } = dependencies;
  const service = await serveOverHttp(createServerFactory(dependencies), {
    ...options,
    cancelCalls: () => executor.close(),
    logger,
  }).catch((error: unknown) => failOnAddress(options, error));
  if (process.stderr.isTTY) process.stderr.write(`quorate is serving MCP at ${service.url}\n`);
  await nextSignal();
  void nextSignal().then((second) => process.exit(128 + SIGNALS[second]));
  await service.drain();
  await executor.close();
  for (const name of SIGNAL_NAMES) process.removeAllListeners(name);
}

const SIGNAL_NAMES = Object.keys(SIGNALS) as (keyof typeof SIGNALS)[];

function nextSignal(): Promise<keyof typeof SIGNALS> {
  return new Promise((resolve) => {
    for (const name of SIGNAL_NAMES) process.once(name, resolve);
  });
}

const REASONS: Readonly<Record<string, string>> = {
  EADDRINUSE: 'the address is already in use',
  EACCES: 'permission denied',
  EADDRNOTAVAIL: 'the address is not available on this machine',
  ENOTFOUND: 'the host name is unknown',
};

function failOnAddress({ host, port }: HttpOptions, error: unknown): never {
  const reason = error instanceof Error && 'code' in error ? REASONS[String(error.code)] : undefined;
  if (error instanceof FailureError || reason === undefined) throw error;
  return fail('input/invalid', {
    message: `cannot listen: ${reason}`,
    path: '--http',
    received: `${host}:${port}`,
    nextStep: 'Choose another address, or port 0 for any free port.',
  });
}
