/**
 * The line `tools` of the Claude Code agent names every tool.
 */
import type { ToolRegistry } from '../../src/runtime/registry/tool-registry.ts';
import type { GeneratedFile, ReadSource } from './generated-file.ts';

/** How Claude Code names a tool of a server inside a plugin. */
const PLUGIN_PREFIX = 'mcp__plugin_quorate_quorate__';

/** Besides its own tools the agent may read what the user points at. */
const HOST_TOOLS = ['Read', 'Grep', 'Glob'];

const TOOLS_LINE = /^tools: .*$/m;

export function generateAgentTools(registry: ToolRegistry, read: ReadSource): GeneratedFile {
  const text = read('agent.md');
  if (!TOOLS_LINE.test(text)) throw new Error('agent.md has no line `tools: …` in its front matter');
  const names = [...HOST_TOOLS, ...registry.tools.map((tool) => `${PLUGIN_PREFIX}${tool.name}`)];
  return { path: 'agent.md', content: text.replace(TOOLS_LINE, `tools: ${names.join(', ')}`) };
}
