/** Runs the private copy of a service for a person's browser, and reports each request. */

import { findEscapeObstacle } from '../../../src/engines/services/oracles/escapes.ts';
import { isStream, NO_RESPONSE, type RecordedExchange } from '../../../src/engines/services/recording/recording.ts';
import { Player } from '../../../src/engines/services/recording/replay.ts';
import { routeOf, type Step } from '../../../src/engines/services/recording/step.ts';
import { invariant } from '../../../src/kernel/invariant.ts';
import type { Programs } from '../../../src/kernel/programs.ts';
import type {
  HttpRequest,
  HttpResponse,
  IsolatedTestbeds,
  Testbed,
  TestbedSpec,
} from '../../../src/kernel/services/testbed.ts';
import { checkDocument } from '../../../src/runtime/registry/check-input.ts';
import { requireServers } from '../../testing/context.ts';
import { withEnvironment } from '../file/load-environment.ts';
import { rethrowWithField } from '../file/refused-command.ts';
import { EXAMPLE } from '../file/reject-field.ts';
import { serverNames, serviceFileSchema } from '../file/service-file-schema.ts';
import { explainError, isolationNotes, maskSecrets } from '../isolation.ts';
import { executorOptions } from '../run-search.ts';
import {
  coverageOf,
  describeGaps,
  describeWrite,
  isListed,
  loadOpenApi,
  type OperationSource,
  writeOf,
} from '../scan/coverage.ts';
import { openForReplay } from '../scan/replay-recording.ts';
import { loadEnvironment } from '../scan/run-scan.ts';
import { describeCall } from './describe-call.ts';

const LOG_LINES_MAX = 15;

export interface RecordListener {
  readonly notice: (line: string) => void;
  readonly onExchange: (exchange: RecordedExchange) => void;
}

interface Deployment {
  readonly testbeds: IsolatedTestbeds;
  readonly testbed: Testbed;
  readonly player: Player;
  readonly services: readonly string[];
  readonly operations: Awaited<ReturnType<OperationSource>> | undefined;
}

export class RecordSession {
  readonly spec: TestbedSpec;
  /** The names of the HTTP servers, in a test with several services. */
  readonly services: readonly string[];
  private readonly deployment: Deployment;
  private readonly listener: RecordListener;
  private readonly steps: Step[] = [];
  private readonly streams = new Set<string>();
  private count = 0;

  /** The service starts as in a scan, so that the replay begins in the same state. */
  static async open(path: string, programs: Programs, listener: RecordListener): Promise<RecordSession> {
    const servers = requireServers(programs);
    const { testbeds: services } = programs;
    invariant(services !== undefined, 'a call that can read a test file can open testbeds');
    const { document, name, directory } = await withEnvironment(await servers.readTestFile({ file: path }), servers);
    const file = checkDocument(serviceFileSchema, document, { name, nextStep: EXAMPLE });
    const plan = await loadEnvironment({ ...file, finding: undefined }, directory, services, false);
    const readOperations = await loadOpenApi(file, directory, services);
    const testbeds = await services.openTestbeds(plan.testbed).catch((error: unknown) => rethrowWithField(error, file));
    try {
      const executor = await openForReplay(plan, testbeds, executorOptions(programs));
      const { testbed } = executor;
      const player = await executor.playOnce(async (start) => new Player(start));
      const operations = await readOperations?.(player);
      return new RecordSession({ testbeds, testbed, player, operations, services: serverNames(file) }, listener);
    } catch (error) {
      const explained = explainError(error, testbeds);
      testbeds.close();
      throw explained;
    }
  }

  private constructor(deployment: Deployment, listener: RecordListener) {
    this.deployment = deployment;
    this.listener = listener;
    this.spec = deployment.testbed.spec;
    this.services = deployment.services;
  }

  /** `origin` is the recorder's address of the service. Returns undefined if the connection must be closed. */
  async handle(request: HttpRequest, service: string | undefined, origin: string): Promise<HttpResponse | undefined> {
    if (isStream(request)) return this.refuseStream(request, service);
    const { player, testbed, testbeds } = this.deployment;
    const earlier = new Set(testbed.log());
    const number = ++this.count;
    const { step, response, calls } = await player.forward(number, request, service);
    this.steps.push(step);
    this.listener.onExchange({ number, request, response: response ?? NO_RESPONSE, service, calls });
    const hasFailed = response === undefined || response.status >= 500;
    const output = hasFailed
      ? testbed
          .log()
          .filter((line) => !earlier.has(line))
          .slice(-LOG_LINES_MAX)
      : [];
    const write = { ...writeOf(step, routeOf(step.request)), status: response?.status ?? 0 };
    const lines = [
      ...(isListed(step) || hasFailed ? [describeWrite(write)] : []),
      ...output.map(({ text }) => `  ${text}`),
      ...calls.filter(({ method }) => method !== 'GET').flatMap((call) => describeCall(call, origin)),
    ];
    if (lines.length > 0) for (const line of maskSecrets(lines, testbeds)) this.listener.notice(line);
    return response;
  }

  /** Stops the service, and returns what the recording leaves out and what isolation did. */
  close(): string[] {
    const { player, testbeds, operations } = this.deployment;
    const coverage = coverageOf(this.steps, () => '', player.tables(), operations);
    const obstacle = findEscapeObstacle(testbeds.escapes())?.message;
    const notes = maskSecrets(
      [...describeGaps(coverage), obstacle ?? [], ...isolationNotes(testbeds)].flat(),
      testbeds,
    );
    testbeds.close();
    return notes;
  }

  /** A browser reconnects forever, so each stream is recorded once. */
  private refuseStream(request: HttpRequest, service: string | undefined): undefined {
    const path = request.path.replace(/\?.*/s, '');
    if (this.streams.has(path)) return;
    this.streams.add(path);
    const number = ++this.count;
    const response = { ...NO_RESPONSE, headers: { 'content-type': request.headers.accept ?? '' } };
    this.listener.onExchange({ number, request, response, service });
    this.listener.notice(`${number}. GET ${path}: refused, since WebSockets and event streams cannot be recorded.`);
  }
}
