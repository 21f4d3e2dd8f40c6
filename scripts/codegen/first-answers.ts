/**
 * Generates `.claude-plugin/first-answers.json`: the static MCP responses that the plugin serves while quorate is being
 * built.
 */

import {
  InMemoryTransport,
  type JSONRPCMessage,
  LATEST_PROTOCOL_VERSION,
  SUPPORTED_PROTOCOL_VERSIONS,
} from '@modelcontextprotocol/server';
import { createServerFactory } from '../../src/app/mcp/server.ts';
import type { ServerDependencies } from '../../src/app/mcp/server-dependencies.ts';
import { describeTools } from '../../src/app/mcp/tool-requests.ts';
import { withSources } from '../../src/runtime/registry/tool-groups.ts';
import type { GeneratedFile } from './generated-file.ts';

const CLIENT = {
  protocolVersion: LATEST_PROTOCOL_VERSION,
  capabilities: {},
  clientInfo: { name: 'any', version: '0' },
};
const FIRST_REQUESTS: Readonly<Record<string, Record<string, unknown>>> = {
  initialize: CLIENT,
  'tools/list': {},
  'prompts/list': {},
  'resources/list': {},
  'resources/templates/list': {},
};

export async function generateFirstAnswers(dependencies: ServerDependencies): Promise<GeneratedFile> {
  const server = await createServerFactory(dependencies)({ era: 'legacy' });
  const [host, transport] = InMemoryTransport.createLinkedPair();
  await server.connect(transport);
  const responses: Record<string, unknown> = { protocolVersions: SUPPORTED_PROTOCOL_VERSIONS };
  for (const [method, params] of Object.entries(FIRST_REQUESTS)) {
    const received = new Promise<JSONRPCMessage>((resolve) => {
      host.onmessage = resolve;
    });
    await host.send({ jsonrpc: '2.0', id: method, method, params });
    const response = await received;
    if (!('result' in response)) throw new Error(`${method} returned ${JSON.stringify(response)}`);
    responses[method] = response.result;
  }
  await server.close();
  const { registry } = dependencies;
  responses.toolsWithSources = describeTools(withSources(registry)).filter(
    ({ name }) => registry.find(name).sourcesArgument,
  );
  return { path: '.claude-plugin/first-answers.json', content: `${JSON.stringify(responses)}\n` };
}
