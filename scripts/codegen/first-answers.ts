/**
 * What a host asks first → `.claude-plugin/first-answers.json`, from which the plugin answers while its program is
 * being built.
 */
import { InMemoryTransport, type JSONRPCMessage, LATEST_PROTOCOL_VERSION } from '@modelcontextprotocol/server';
import { createServerFactory } from '../../src/app/mcp/server.ts';
import type { ServerDependencies } from '../../src/app/mcp/server-dependencies.ts';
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
  const answers: Record<string, unknown> = {};
  for (const [method, params] of Object.entries(FIRST_REQUESTS)) {
    const answered = new Promise<JSONRPCMessage>((resolve) => {
      host.onmessage = resolve;
    });
    await host.send({ jsonrpc: '2.0', id: method, method, params });
    const answer = await answered;
    if (!('result' in answer)) throw new Error(`${method} was answered with ${JSON.stringify(answer)}`);
    answers[method] = answer.result;
  }
  await server.close();
  return { path: '.claude-plugin/first-answers.json', content: `${JSON.stringify(answers)}\n` };
}
