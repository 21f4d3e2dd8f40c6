/** Checks that the package, plugin and registry manifests agree. The hosts' own validators run in `npm run e2e`. */

import { execSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { registry } from '../../tools/index.ts';
import { parseFrontMatter } from '../codegen/front-matter.ts';
import { mcpbManifest } from './mcpb-manifest.ts';
import { NOTICES_FILE } from './third-party-notices.ts';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
const read = (path: string): string => readFileSync(ROOT + path, 'utf8');
const readJson = (path: string) => JSON.parse(read(path));

const packageJson = readJson('package.json');
const plugin = readJson('.claude-plugin/plugin.json');
const marketplace = readJson('.claude-plugin/marketplace.json');
const server = readJson('server.json');

test('all manifests have the same name, version and license', () => {
  const { name, version, license } = packageJson;
  expect(version).toMatch(/^\d+\.\d+\.\d+$/);
  expect(plugin).toMatchObject({ name, version, license });
  expect(marketplace.plugins).toMatchObject([{ name, version, description: plugin.description }]);
  expect(server).toMatchObject({ name: packageJson.mcpName, version, packages: [{ identifier: name, version }] });
  expect(mcpbManifest(packageJson, registry)).toMatchObject({ name, version, license });
  expect(readJson('package-lock.json')).toMatchObject({ name, version, packages: { '': { version } } });
  expect(readJson('.claude-plugin/first-answers.json').initialize.serverInfo).toMatchObject({ name, version });
});

test('the changelog starts with the version of the manifests and its date, unless that version is unreleased', () => {
  const [first, ...older] = read('CHANGELOG.md').match(/(?<=^## ).*/gm) ?? [];
  expect(['Unreleased', `${packageJson.version} — DATE`]).toContain(first?.replace(/\d{4}-\d\d-\d\d$/, 'DATE'));
  expect(older.map((heading) => heading.split(' ')[0])).not.toContain(packageJson.version);
});

test('the registry entry satisfies the limits of its schema', () => {
  expect(server.$schema).toBe('https://static.modelcontextprotocol.io/schemas/2025-12-11/server.schema.json');
  expect(server.name).toMatch(/^[a-zA-Z0-9.-]+\/[a-zA-Z0-9._-]+$/);
  expect(server.description.length).toBeLessThanOrEqual(100);
  expect(server.packages[0].transport).toEqual({ type: 'stdio' });
  expect(server.packages[0].packageArguments).toEqual([{ type: 'positional', value: 'serve' }]);
});

test('every file that a manifest references exists or is a build output', () => {
  const buildOutputs = ['bin', 'dist/quorate.mjs', 'dist/lib', `dist/${NOTICES_FILE}`];
  const referenced = [
    ...packageJson.files,
    ...Object.values<string>(packageJson.bin),
    ...plugin.agents,
    ...marketplace.plugins.map(({ source }: { source: string }) => source),
    readJson('.mcp.json').mcpServers.quorate.args[0],
    plugin.mcpServers.quorate.args[0],
    plugin.icon,
  ].map((path: string) => path.replace(/^(?:\.|\$\{CLAUDE_PLUGIN_ROOT\})\//, ''));
  for (const path of referenced) expect(buildOutputs.includes(path) || existsSync(ROOT + path), path).toBe(true);
});

describe('the Claude Code plugin', () => {
  test('has no top-level bin folder, which claude.ai refuses', () => {
    expect(existsSync(`${ROOT}bin`)).toBe(false);
  });

  test('adds its command to the PATH once, from a folder with spaces and quotes', ({ onTestFinished }) => {
    const root = mkdtempSync(join(realpathSync(tmpdir()), "ada's $plugin "));
    onTestFinished(() => rmSync(root, { recursive: true }));
    for (const path of ['.claude-plugin', 'shell']) cpSync(ROOT + path, join(root, path), { recursive: true });
    const env = { PATH: dirname(process.execPath), CLAUDE_PLUGIN_ROOT: root, CLAUDE_ENV_FILE: join(root, 'env.sh') };
    const { command } = plugin.hooks.SessionStart[0].hooks[0];
    const script = `${command} && ${command} && . "$CLAUDE_ENV_FILE" && echo "$PATH"`;
    expect(execSync(script, { env, encoding: 'utf8' })).toBe(`${env.PATH}:${root}/shell\n`);
  });

  test('declares the name and description of the agent and the skills', () => {
    for (const [path, name] of [
      ['agent.md', 'distributed-systems-engineer'],
      ['skills/distributed-systems/SKILL.md', 'distributed-systems'],
      ['skills/testing-distributed-code/SKILL.md', 'testing-distributed-code'],
      ['skills/review-change/SKILL.md', 'review-change'],
    ] as const) {
      const { head } = parseFrontMatter(path, read(path));
      expect(head).toMatchObject({ name, description: expect.stringMatching(/^.{40,1024}$/) });
    }
  });

  test('has a skill that mentions every tool, with valid example inputs', () => {
    const skill = read('skills/distributed-systems/SKILL.md');
    for (const { name } of registry.tools) expect(skill).toContain(name);
    const skills = skill + read('skills/testing-distributed-code/SKILL.md');
    const calls = [...skills.matchAll(/`([a-z]+_[a-z]+) (\{.*?\})`/g)];
    expect(calls.length).toBeGreaterThan(2);
    for (const [, name = '', input = ''] of calls) {
      expect(registry.find(name).input.safeParse(JSON.parse(input)).success, input).toBe(true);
    }
  });
});
