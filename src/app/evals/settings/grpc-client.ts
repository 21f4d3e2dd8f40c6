/**
 * The Node.js gRPC client as a program under test. It reads a service config and calls an in-process server.
 *
 * Its backoff is randomized, so every scenario runs twice, with minimum and maximum jitter. A requirement that holds at
 * both extremes holds in between.
 */
import type * as grpcJs from '@grpc/grpc-js';
import { CALL_TIMEOUT_MS, installedModule, type Program, type SettingsError, withoutFences } from './program.ts';
import { failureOf, type ObservedCall, type Scenario, sum } from './requirement.ts';

export const GRPC_CLIENT: Program = {
  title: 'grpc-js',
  read: (text) => {
    const settings = withoutFences(text);
    try {
      JSON.parse(settings);
      return { settings, ignored: [] };
    } catch (error) {
      return { refusal: `it is not JSON: ${error instanceof Error ? error.message : String(error)}` };
    }
  },
  check: async (settings) => {
    const parser = installedModule('@grpc/grpc-js/build/src/service-config.js') as ConfigParser | undefined;
    if (parser === undefined || !patchJitter()) return MISSING;
    try {
      parser.validateServiceConfig(JSON.parse(settings));
      return undefined;
    } catch (error) {
      return { refusal: error instanceof Error ? error.message : String(error) };
    }
  },
  observe: (settings, scenario) => Promise.all([0, ALMOST_1].map((jitter) => callServer(settings, scenario, jitter))),
};

const MISSING: SettingsError = { missing: 'grpc-js is not installed here' };
const ALMOST_1 = 1 - Number.EPSILON;
const LOOPBACK = '127.0.0.1';

interface ConfigParser {
  readonly validateServiceConfig: (config: unknown) => unknown;
}

interface RetryingCall {
  readonly initialMetadata: grpcJs.Metadata;
  getNextRetryBackoffMs: (this: RetryingCall) => number;
}

/** Metadata key that identifies the call to which an attempt belongs. */
const CALL_KEY = 'x-call';

interface OpenCall {
  readonly jitter: number;
  /** The backoff delays that the client chose. */
  readonly waitsMs: number[];
  attempts: number;
}

const openCalls = new Map<unknown, OpenCall>();
let isPatched = false;

/**
 * Patches the client's backoff function to see a fixed value instead of `Math.random()`. Returns false if that function
 * is not found.
 */
function patchJitter(): boolean {
  if (isPatched) return true;
  const module = installedModule('@grpc/grpc-js/build/src/retrying-call.js') as
    | { readonly RetryingCall?: { readonly prototype: RetryingCall } }
    | undefined;
  const prototype = module?.RetryingCall?.prototype;
  const nextBackoffMs = prototype?.getNextRetryBackoffMs;
  if (prototype === undefined || nextBackoffMs === undefined) return false;
  prototype.getNextRetryBackoffMs = function (this: RetryingCall): number {
    const call = openCalls.get(this.initialMetadata.get(CALL_KEY)[0]);
    if (call === undefined) return nextBackoffMs.call(this);
    const { random } = Math;
    Math.random = () => call.jitter;
    try {
      const waitMs = nextBackoffMs.call(this);
      call.waitsMs.push(waitMs);
      return waitMs;
    } finally {
      Math.random = random;
    }
  };
  isPatched = true;
  return true;
}

async function callServer(settings: string, scenario: Scenario, jitter: number): Promise<readonly ObservedCall[]> {
  const grpc = installedModule('@grpc/grpc-js') as typeof grpcJs;
  const { address, stop } = await startServer(grpc, scenario);
  const client = new grpc.Client(address, grpc.credentials.createInsecure(), { 'grpc.service_config': settings });
  try {
    await new Promise<void>((ready) => client.waitForReady(Date.now() + CALL_TIMEOUT_MS, () => ready()));
    const callOnce = (_: unknown, index: number): Promise<ObservedCall> =>
      observeCall(grpc, client, scenario.call, `${address}/${index}`, { jitter, waitsMs: [], attempts: 0 });
    return await Promise.all(Array.from({ length: scenario.calls }, callOnce));
  } finally {
    client.close();
    stop();
  }
}

async function observeCall(
  grpc: typeof grpcJs,
  client: grpcJs.Client,
  method: string,
  key: string,
  call: OpenCall,
): Promise<ObservedCall> {
  const metadata = new grpc.Metadata();
  metadata.set(CALL_KEY, key);
  openCalls.set(key, call);
  const startMs = performance.now();
  const succeeded = await new Promise<boolean>((resolve) => {
    const deadline = Date.now() + CALL_TIMEOUT_MS;
    client.makeUnaryRequest(`/${method}`, identity, identity, Buffer.of(), metadata, { deadline }, (error) =>
      resolve(error === null),
    );
  });
  openCalls.delete(key);
  return { succeeded, attempts: call.attempts, endedAfterMs: performance.now() - startMs, waitsMs: call.waitsMs };
}

async function startServer(
  grpc: typeof grpcJs,
  scenario: Scenario,
): Promise<{ readonly address: string; readonly stop: () => void }> {
  const server = new grpc.Server();
  const bytes = {
    requestSerialize: identity,
    requestDeserialize: identity,
    responseSerialize: identity,
    responseDeserialize: identity,
  };
  const definition = { path: `/${scenario.call}`, requestStream: false, responseStream: false, ...bytes } as const;
  const handler: grpcJs.handleUnaryCall<Buffer, Buffer> = ({ metadata }, respond) => {
    const call = openCalls.get(metadata.get(CALL_KEY)[0]);
    if (call === undefined) return;
    call.attempts += 1;
    // Timers may fire late, so measure elapsed time by the delays that the client chose.
    const failure = failureOf(scenario, call.attempts, sum(call.waitsMs));
    if (failure === undefined) setTimeout(() => respond(null, Buffer.of()), scenario.answer_ms);
    else if (failure !== 'silence') respond({ code: grpc.status[failure as keyof typeof grpc.status] });
  };
  server.addService({ call: definition }, { call: handler });
  const port = await new Promise<number>((resolve, reject) => {
    server.bindAsync(`${LOOPBACK}:0`, grpc.ServerCredentials.createInsecure(), (error, bound) =>
      error === null ? resolve(bound) : reject(error),
    );
  });
  return { address: `${LOOPBACK}:${port}`, stop: () => server.forceShutdown() };
}

function identity(value: Buffer): Buffer {
  return value;
}
