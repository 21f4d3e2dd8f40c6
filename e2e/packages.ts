/**
 * Checks the distribution formats: npm installs from Git and from the tarball, the Claude Desktop bundle packs and
 * runs on Node 24, and `server.json` satisfies the MCP registry's schema.
 */

import { existsSync, mkdirSync, readFileSync, statSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { Ajv } from 'ajv';
import { z } from 'zod';
import { NOTICES_FILE } from '../scripts/build/third-party-notices.ts';
import { type Check, type CheckContext, expectThat } from './check.ts';
import { checkOnDesktopNode } from './desktop-node.ts';
import { followReadme } from './readme.ts';
import { type ProgramOptions, runToSuccess } from './run-program.ts';

const INSTALL_TIMEOUT_MS = 300_000;

const publishedServer = z.looseObject({ name: z.string(), version: z.string() });
const npmPackage = z.looseObject({ mcpName: z.string(), version: z.string() });

export function packageChecks({ root, scratch, env }: CheckContext): readonly Check[] {
  const readJson = (path: string): unknown => JSON.parse(readFileSync(join(root, path), 'utf8'));
  const mcpb = (...args: string[]): Promise<unknown> =>
    runToSuccess(join(root, 'e2e/clients/node_modules/.bin/mcpb'), args, { cwd: scratch, env });
  const packBundle = async (): Promise<string> => {
    const packed = join(scratch, 'quorate.mcpb');
    await mcpb('pack', join(root, 'dist/mcpb'), packed);
    return packed;
  };
  return [
    {
      name: 'npm: the program installs from Git',
      isOptIn: true,
      run: async () => {
        const clone = join(scratch, 'repository');
        await runToSuccess('git', ['clone', '--quiet', root, clone], { cwd: scratch, env });
        return installAndRun(`git+file://${clone}`, { cwd: join(scratch, 'from-git'), env });
      },
    },
    {
      name: 'npm: the program installs from the tarball',
      run: async () => {
        await runToSuccess('npm', ['pack', '--pack-destination', scratch], {
          cwd: root,
          env,
          timeoutMs: INSTALL_TIMEOUT_MS,
        });
        const { version } = npmPackage.parse(readJson('package.json'));
        return installAndRun(join(scratch, `quorate-${version}.tgz`), { cwd: join(scratch, 'from-tarball'), env });
      },
    },
    {
      name: 'mcpb: the manifest is valid and the bundle packs',
      run: async () => {
        expectNotices(join(root, 'dist/mcpb'));
        await mcpb('validate', join(root, 'dist/mcpb/manifest.json'));
        return `${Math.round(statSync(await packBundle()).size / 1024)} KiB`;
      },
    },
    {
      name: "mcpb: on Node 24, the packed bundle answers each tool's first example as on the current Node",
      run: async () => {
        const bundle = join(scratch, 'unpacked');
        await mcpb('unpack', await packBundle(), bundle);
        return checkOnDesktopNode({ root, scratch, env }, bundle);
      },
    },
    {
      name: 'registry: server.json is valid and names this package',
      run: async () => {
        const server = publishedServer.parse(readJson('server.json'));
        const { mcpName, version } = npmPackage.parse(readJson('package.json'));
        const ajv = new Ajv({ allErrors: true, strict: false, formats: { uri: (text: string) => URL.canParse(text) } });
        const schema = z.looseObject({}).parse(readJson('e2e/server.schema.json'));
        expectThat(ajv.validate(schema, server), ajv.errorsText());
        expectThat(server.name === mcpName, `${server.name} is not the mcpName ${mcpName} of package.json`);
        expectThat(server.version === version, `${server.version} is not the version ${version} of package.json`);
        return `${server.name} ${server.version}`;
      },
    },
  ];
}

async function installAndRun(source: string, options: ProgramOptions): Promise<string> {
  mkdirSync(options.cwd);
  await runToSuccess('npm', ['install', source], { ...options, timeoutMs: INSTALL_TIMEOUT_MS });
  const installed = join(options.cwd, 'node_modules/quorate');
  expectNotices(join(installed, 'dist'));
  await runToSuccess(join(installed, 'bin/quorate'), ['--version'], options);
  const PATH = [join(options.cwd, 'node_modules/.bin'), options.env.PATH].join(delimiter);
  return followReadme(join(installed, 'README.md'), { ...options, env: { ...options.env, PATH } });
}

function expectNotices(folder: string): void {
  expectThat(existsSync(join(folder, NOTICES_FILE)), `${folder} has no ${NOTICES_FILE}`);
}
