/**
 * Fixture tools that need no client input. They cover each content type, errors, progress, log messages and JSON Schema
 * 2020-12.
 */
import { type CallToolResult, fromJsonSchema, type McpServer, type ServerContext } from '@modelcontextprotocol/server';
import { PNG, WAV } from './fixture-media.ts';

type Content = CallToolResult['content'][number];

const text = (words: string): Content => ({ type: 'text', text: words });
const image: Content = { type: 'image', data: PNG, mimeType: 'image/png' };
const fixtureConfig = (feature: string) => ({ description: `Fixture for ${feature}` });
const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 50));

const CONTENT: Readonly<Record<string, readonly Content[]>> = {
  test_simple_text: [text('This is a simple text response for testing.')],
  test_image_content: [image],
  test_audio_content: [{ type: 'audio', data: WAV, mimeType: 'audio/wav' }],
  test_embedded_resource: [
    { type: 'resource', resource: { uri: 'test://embedded-resource', mimeType: 'text/plain', text: 'Embedded.' } },
  ],
  test_multiple_content_types: [
    text('Multiple content types test:'),
    image,
    {
      type: 'resource',
      resource: {
        uri: 'test://mixed-content-resource',
        mimeType: 'application/json',
        text: '{"test":"data","value":123}',
      },
    },
  ],
};

export function registerTools(server: McpServer): void {
  for (const [name, content] of Object.entries(CONTENT))
    server.registerTool(name, fixtureConfig(name), () => ({ content: [...content] }));
  server.registerTool('test_error_handling', fixtureConfig('errors'), () => ({
    content: [text('This tool intentionally returns an error for testing')],
    isError: true,
  }));
  server.registerTool('test_tool_with_progress', fixtureConfig('progress'), reportProgress);
  for (const name of ['test_tool_with_logging', 'test_logging_tool'])
    server.registerTool(name, fixtureConfig(name), logThreeTimes);
  const inputSchema = fromJsonSchema<Record<string, unknown>>(SCHEMA_2020_12);
  server.registerTool('json_schema_2020_12_tool', { ...fixtureConfig('schemas'), inputSchema }, () => ({
    content: [text('Understood.')],
  }));
}

async function reportProgress({ mcpReq }: ServerContext): Promise<CallToolResult> {
  const progressToken = mcpReq._meta?.progressToken ?? 0;
  for (const progress of [0, 50, 100]) {
    await mcpReq.notify({ method: 'notifications/progress', params: { progressToken, progress, total: 100 } });
    await pause();
  }
  return { content: [text(String(progressToken))] };
}

async function logThreeTimes({ mcpReq }: ServerContext): Promise<CallToolResult> {
  for (const message of ['Tool execution started', 'Tool processing data', 'Tool execution completed']) {
    await mcpReq.log('info', message);
    await pause();
  }
  return { content: [text('Tool with logging executed successfully')] };
}

const SCHEMA_2020_12 = {
  $schema: 'https://json-schema.org/draft/2020-12/schema',
  type: 'object',
  $defs: {
    address: {
      $anchor: 'addressDef',
      type: 'object',
      properties: { street: { type: 'string' }, city: { type: 'string' } },
    },
  },
  properties: {
    name: { type: 'string' },
    address: { $ref: '#/$defs/address' },
    contactMethod: { type: 'string', enum: ['phone', 'email'] },
    phone: { type: 'string' },
    email: { type: 'string' },
  },
  allOf: [{ anyOf: [{ required: ['phone'] }, { required: ['email'] }] }],
  if: { properties: { contactMethod: { const: 'phone' } }, required: ['contactMethod'] },
  // biome-ignore lint/suspicious/noThenProperty: a keyword of JSON Schema
  then: { required: ['phone'] },
  else: { required: ['email'] },
  additionalProperties: false,
};
