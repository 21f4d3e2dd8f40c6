/** `node mcp-host.mjs SESSION`: starts a server as a host does, and prints the results of its calls as JSON. */
import { readFileSync } from 'node:fs';
import { Client } from '@modelcontextprotocol/sdk/client/index.js';
import { StdioClientTransport } from '@modelcontextprotocol/sdk/client/stdio.js';

export interface Session {
  readonly args: string[];
  readonly env: Record<string, string>;
  readonly calls: readonly { readonly name: string; readonly arguments: Record<string, unknown> }[];
}

const { args, env, calls } = JSON.parse(readFileSync(process.argv[2] ?? '', 'utf8')) as Session;
const client = new Client({ name: 'e2e', version: '1.0.0' });
await client.connect(new StdioClientTransport({ command: process.execPath, args, env, stderr: 'ignore' }));
const results: unknown[] = [];
for (const call of calls) {
  const { structuredContent, content } = await client.callTool(call);
  results.push(structuredContent ?? { error: JSON.stringify(content) });
}
await client.close();
process.stdout.write(JSON.stringify(results));
