/**
 * The gRPC client for Node.js, which reads a service config and calls a server in this process.
 *
 * Its waits are drawn. So every situation is tried twice, once with the shortest draws and once with the longest: what
 * holds for both holds for all.
 */
import type * as grpcJs from '@grpc/grpc-js';
import { installedModule, type Objection, PATIENCE_MS, type Program, withoutFences } from './program.ts';
import { failureOf, type SeenCall, type Situation, sum } from './wish.ts';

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
    if (parser === undefined || !canHoldDraws()) return MISSING;
    try {
      parser.validateServiceConfig(JSON.parse(settings));
      return undefined;
    } catch (error) {
      return { refusal: error instanceof Error ? error.message : String(error) };
    }
  },
  observe: (settings, situation) => Promise.all([0, ALMOST_1].map((draw) => callServer(settings, situation, draw))),
};

const MISSING: Objection = { missing: 'grpc-js is not installed here' };
const ALMOST_1 = 1 - Number.EPSILON;
const LOOPBACK = '127.0.0.1';

interface ConfigParser {
  readonly validateServiceConfig: (config: unknown) => unknown;
}

interface RetryingCall {
  readonly initialMetadata: grpcJs.Metadata;
  getNextRetryBackoffMs: (this: RetryingCall) => number;
}

/** Sent along with each attempt: which call it belongs to. */
const CALL_KEY = 'x-call';

interface OpenCall {
  readonly draw: number;
  /** That the client decided on. */
  readonly waitsMs: number[];
  attempts: number;
}

const openCalls = new Map<unknown, OpenCall>();
let isHolding = false;

/** The client draws each wait in one function, which sees a fixed number in place of a random one. */
function canHoldDraws(): boolean {
  if (isHolding) return true;
  const module = installedModule('@grpc/grpc-js/build/src/retrying-call.js') as
    | { readonly RetryingCall?: { readonly prototype: RetryingCall } }
    | undefined;
  const prototype = module?.RetryingCall?.prototype;
  const drawWait = prototype?.getNextRetryBackoffMs;
  if (prototype === undefined || drawWait === undefined) return false;
  prototype.getNextRetryBackoffMs = function (this: RetryingCall): number {
    const call = openCalls.get(this.initialMetadata.get(CALL_KEY)[0]);
    if (call === undefined) return drawWait.call(this);
    const { random } = Math;
    Math.random = () => call.draw;
    try {
      const waitMs = drawWait.call(this);
      call.waitsMs.push(waitMs);
      return waitMs;
    } finally {
      Math.random = random;
    }
  };
  isHolding = true;
  return true;
}

async function callServer(settings: string, situation: Situation, draw: number): Promise<readonly SeenCall[]> {
  const grpc = installedModule('@grpc/grpc-js') as typeof grpcJs;
  const { address, stop } = await startServer(grpc, situation);
  const client = new grpc.Client(address, grpc.credentials.createInsecure(), { 'grpc.service_config': settings });
  try {
    await new Promise<void>((ready) => client.waitForReady(Date.now() + PATIENCE_MS, () => ready()));
    const callOnce = (_: unknown, index: number): Promise<SeenCall> =>
      follow(grpc, client, situation.call, `${address}/${index}`, { draw, waitsMs: [], attempts: 0 });
    return await Promise.all(Array.from({ length: situation.calls }, callOnce));
  } finally {
    client.close();
    stop();
  }
}

async function follow(
  grpc: typeof grpcJs,
  client: grpcJs.Client,
  method: string,
  key: string,
  call: OpenCall,
): Promise<SeenCall> {
  const metadata = new grpc.Metadata();
  metadata.set(CALL_KEY, key);
  openCalls.set(key, call);
  const startMs = performance.now();
  const succeeded = await new Promise<boolean>((resolve) => {
    const deadline = Date.now() + PATIENCE_MS;
    client.makeUnaryRequest(`/${method}`, asIs, asIs, Buffer.of(), metadata, { deadline }, (error) =>
      resolve(error === null),
    );
  });
  openCalls.delete(key);
  return { succeeded, attempts: call.attempts, endedAfterMs: performance.now() - startMs, waitsMs: call.waitsMs };
}

async function startServer(
  grpc: typeof grpcJs,
  situation: Situation,
): Promise<{ readonly address: string; readonly stop: () => void }> {
  const server = new grpc.Server();
  const bytes = {
    requestSerialize: asIs,
    requestDeserialize: asIs,
    responseSerialize: asIs,
    responseDeserialize: asIs,
  };
  const definition = { path: `/${situation.call}`, requestStream: false, responseStream: false, ...bytes } as const;
  const answer: grpcJs.handleUnaryCall<Buffer, Buffer> = ({ metadata }, respond) => {
    const call = openCalls.get(metadata.get(CALL_KEY)[0]);
    if (call === undefined) return;
    call.attempts += 1;
    // A timer may be late, so time is counted by the waits that the client decided on.
    const failure = failureOf(situation, call.attempts, sum(call.waitsMs));
    if (failure === undefined) setTimeout(() => respond(null, Buffer.of()), situation.answer_ms);
    else if (failure !== 'silence') respond({ code: grpc.status[failure as keyof typeof grpc.status] });
  };
  server.addService({ call: definition }, { call: answer });
  const port = await new Promise<number>((done, refused) => {
    server.bindAsync(`${LOOPBACK}:0`, grpc.ServerCredentials.createInsecure(), (error, bound) =>
      error === null ? done(bound) : refused(error),
    );
  });
  return { address: `${LOOPBACK}:${port}`, stop: () => server.forceShutdown() };
}

function asIs(value: Buffer): Buffer {
  return value;
}
