/** A stdio server like the real server, but with slow or misbehaving tools and a single worker thread. */
import { isMainThread } from 'node:worker_threads';
import { bibliography } from '../../../catalog/knowledge/bibliography.ts';
import { GLOSSARY } from '../../../catalog/knowledge/knowledge.generated.ts';
import { createFileRunStore } from '../../../runtime/store/run-store.ts';
import { runDirectory, stateDirectory } from '../../../runtime/store/state-directory.ts';
import { poolTools } from '../../../runtime/threads/testdata/pool-tools.ts';
import { startToolWorker } from '../../../runtime/threads/tool-worker.ts';
import { createPooledExecutor } from '../../../runtime/threads/worker-pool.ts';
import { createLogger } from '../logger.ts';
import { PROMPTS } from '../prompts.generated.ts';
import { serveOverStdio } from '../stdio.ts';

if (isMainThread) await serve();
else startToolWorker((name) => poolTools.find(name));

async function serve(): Promise<void> {
  const state = stateDirectory(process.env);
  const instructions = 'Instructions of the test server. '.repeat(10);
  await serveOverStdio(
    {
      registry: poolTools,
      executor: createPooledExecutor({ workerScript: import.meta.url, stateDirectory: state, workersMax: 1 }),
      runs: createFileRunStore({ directory: runDirectory(state), nowMs: Date.now }),
      prompts: PROMPTS,
      agentCard: instructions,
      instructions,
      knowledge: { bibliography: bibliography(), glossary: GLOSSARY },
      version: '0.0.0',
      logger: createLogger(process.env),
    },
    process,
  );
}
