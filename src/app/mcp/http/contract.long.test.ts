/**
 * The contract over HTTP, with the real tools and with tools that are slow or misbehave.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pino } from 'pino';
import { afterAll } from 'vitest';
import { builtProgram } from '../../../../scripts/build/testdata/built-program.ts';
import { registry } from '../../../../tools/index.ts';
import { bibliography } from '../../../catalog/knowledge/bibliography.ts';
import { GLOSSARY } from '../../../catalog/knowledge/knowledge.generated.ts';
import type { ToolRegistry } from '../../../runtime/registry/tool-registry.ts';
import { createFileRunStore } from '../../../runtime/store/run-store.ts';
import { runDirectory } from '../../../runtime/store/state-directory.ts';
import { bundle } from '../../../runtime/threads/testdata/bundle.ts';
import { poolTools } from '../../../runtime/threads/testdata/pool-tools.ts';
import { createPooledExecutor } from '../../../runtime/threads/worker-pool.ts';
import { PROMPTS } from '../prompts.generated.ts';
import { createServerFactory } from '../server.ts';
import { type ContractServer, describeContract, describeLongCalls } from '../testdata/contract-suite.ts';
import { type HttpService, serveOverHttp } from './serve-over-http.ts';
import { currentClient, legacyClient } from './testdata/test-clients.ts';

const stateDirectory = mkdtempSync(join(tmpdir(), 'quorate-contract-'));
const closing: (() => Promise<void>)[] = [];
afterAll(async () => {
  await Promise.all(closing.map((close) => close()));
  rmSync(stateDirectory, { recursive: true });
});

/** One in-process server shared by all clients; its worker threads run the tools of the given program. */
function httpServer(tools: ToolRegistry, programOf: () => Promise<string>): ContractServer {
  const errors: string[] = [];
  const logger = pino({ level: 'error' }, { write: (line: string) => void errors.push(line) });
  let service: Promise<HttpService> | undefined;

  async function start(): Promise<HttpService> {
    const workerScript = await programOf();
    const executor = createPooledExecutor({ workerScript, stateDirectory, workersMax: 1 });
    const factory = createServerFactory({
      registry: tools,
      executor,
      runs: createFileRunStore({ directory: runDirectory(stateDirectory), nowMs: Date.now }),
      prompts: PROMPTS,
      agentCard: 'Agent card of the test server. '.repeat(10),
      instructions: 'Instructions of the test server. '.repeat(10),
      knowledge: { bibliography: bibliography(), glossary: GLOSSARY },
      version: '0.0.0',
      logger,
    });
    // The suite sends requests faster than the default rate limit allows.
    const limits = { burstRequests: 10_000 };
    const started = await serveOverHttp(factory, { port: 0, logger, limits });
    closing.push(async () => {
      await started.close();
      await executor.close();
    });
    return started;
  }

  return {
    connect: async (generation) => {
      service ??= start();
      const { url } = await service;
      return generation === '2025-11-25' ? legacyClient(url) : currentClient(url);
    },
    problems: () => errors,
  };
}

const subject = { registry, prompts: PROMPTS, referenceIds: bibliography().map((entry) => entry.id) };
describeContract(
  'HTTP',
  subject,
  httpServer(registry, async () => join(await builtProgram(), 'quorate.mjs')),
);
describeLongCalls(
  'long calls over HTTP',
  httpServer(poolTools, () => bundle(new URL('../testdata/pool-server.ts', import.meta.url))),
);
