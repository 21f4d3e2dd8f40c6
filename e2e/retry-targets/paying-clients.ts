/** The clients of `promises.ts` that need no compiler. */
import { runPython } from '../../src/engines/retry/targets/testdata/run-snippet.ts';
import type { HttpClient } from '../../tools/generate-retry-config/testdata/beside-defaults.ts';
import {
  CLIENT_DEFAULTS,
  callGrpcJs,
  callUpstream,
  NODE_CLIENTS,
  PYTHON_CLIENTS,
  pythonClient,
} from '../../tools/generate-retry-config/testdata/real-clients.ts';
import { GRPC_PAYOUT, type PayingClient, type PayoutCall, viaHttp } from './promises.ts';

function httpClients(clients: Readonly<Record<string, HttpClient>>): PayingClient[] {
  return Object.entries(clients).map(([target, client]) => ({
    target,
    call: viaHttp(client),
    defaults: CLIENT_DEFAULTS[target as keyof typeof CLIENT_DEFAULTS],
  }));
}

/** The endpoint cannot have a query. Creating a client is slow, so it precedes both requests. */
const BOTO3: PayingClient = {
  target: 'boto3',
  defaults: 'CONFIG = None',
  call: viaHttp((settings, address, calls) => {
    const urls = JSON.stringify(calls.map(([, path]) => `http://${path}`));
    const clients = `import boto3
clients = {url: boto3.client("dynamodb", "eu-west-1", config=CONFIG, endpoint_url=url.split("?")[0], aws_access_key_id="a", aws_secret_access_key="b") for url in ${urls}}`;
    return pythonClient('clients[url].put_item(TableName="payouts", Item={})')(
      `${settings}\n${clients}`,
      address,
      calls,
    );
  }),
};

export const NODE_PAYERS: readonly PayingClient[] = httpClients(NODE_CLIENTS);
export const PYTHON_PAYERS: readonly PayingClient[] = [...httpClients(PYTHON_CLIENTS), BOTO3];

function channelOptions(summary: string): Record<string, number> {
  const [, name, value] = /channel option (\S+) to (\d+)/.exec(summary) ?? [];
  return name === undefined ? {} : { [name]: Number(value) };
}

function callWithGrpcio(call: PayoutCall): Promise<unknown> {
  const options = Object.entries({ 'grpc.service_config': call.settings, ...channelOptions(call.summary) });
  return viaHttp((_settings, _address, [start]) =>
    runPython(`import contextlib, grpc, urllib.request
with grpc.insecure_channel("${call.address}", [tuple(each) for each in ${JSON.stringify(options)}]) as channel:
    urllib.request.urlopen("http://${start?.[1]}")
    with contextlib.suppress(grpc.RpcError):
        channel.unary_unary("${GRPC_PAYOUT}")(b"")
`),
  )(call);
}

export const GRPC_AND_NGINX_PAYERS: readonly PayingClient[] = [
  {
    target: 'grpc',
    name: 'grpc-js',
    defaults: '{}',
    call: ({ settings, summary, address, onCall }) => {
      onCall();
      const waitForReady = summary.includes('waitForReady: true');
      return callGrpcJs(settings, address, [GRPC_PAYOUT], channelOptions(summary), Infinity, waitForReady);
    },
  },
  { target: 'grpc', name: 'grpcio', defaults: '{}', call: callWithGrpcio },
  {
    target: 'nginx',
    defaults: '',
    call: ({ settings, address, method, onCall }) => {
      onCall();
      return callUpstream(
        settings,
        Array.from({ length: 5 }, () => address),
        [[method, '/payouts']],
      );
    },
  },
];
