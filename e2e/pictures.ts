/**
 * Pictures in a conversation: the built server in a host with MCP Apps, which is made of the extension's own bridge, used
 * by keyboard alone. Leaves the pictures of `docs/pictures.md`.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { countTokens } from 'gpt-tokenizer';
import { PAGE_KEY } from '../src/render/viewer/viewer-script.ts';
import { Browser } from './browser.ts';
import { BrowserPage } from './browser-page.ts';
import { type Check, expectThat, type Surroundings } from './check.ts';
import { DRAWN_CALLS } from './pictures/calls.ts';
import { type ShownAnswer, writeHostPage } from './pictures/host.ts';
import { largePageChecks } from './pictures/large-pages.ts';

const TOKENS_MAX = 600;
const PICTURES = 'docs/pictures';
const WIDTH_PX = 720;
const HEIGHT_PX = 560;
const DRAWING_MS = 1000;

export function pictureChecks(surroundings: Surroundings): readonly Check[] {
  return [
    {
      name: 'pictures: a counterexample is stepped through and asked about by keyboard',
      run: () =>
        withHost(surroundings, async ({ answerOf, open }) => {
          const { tokens, ...shown } = await answerOf('check_model');
          await asksAboutStep(await open({ ...shown, theme: 'light' }));
          return `${tokens} tokens for the model`;
        }),
    },
    {
      name: 'pictures: every tool that draws has its picture, which stands in the documentation',
      run: () =>
        withHost(surroundings, async ({ drawingTools, answerOf, open }) => {
          const tokens: number[] = [];
          for (const name of drawingTools) {
            const answer = await answerOf(name);
            tokens.push(answer.tokens);
            const page = await open({ ...answer, theme: 'light' });
            expectThat(page.complaints.length === 0, `${name}: ${page.complaints.join('\n')}`);
            writeFileSync(
              join(surroundings.root, PICTURES, `${name.replaceAll('_', '-')}.png`),
              await page.screenshot(),
            );
          }
          return `${drawingTools.length} pictures in ${PICTURES}, at most ${Math.max(...tokens)} tokens for the model`;
        }),
    },
    ...largePageChecks(surroundings),
  ];
}

interface Host {
  /** By name. */
  readonly drawingTools: readonly string[];
  readonly answerOf: (name: string) => Promise<Answer>;
  readonly open: (answer: ShownAnswer) => Promise<BrowserPage>;
}

interface Answer extends Pick<ShownAnswer, 'viewer' | 'result'> {
  /** Of what the model reads. */
  readonly tokens: number;
}

async function withHost(surroundings: Surroundings, use: (host: Host) => Promise<string>): Promise<string> {
  const { root, scratch, env, productNode } = surroundings;
  const extensions = { 'io.modelcontextprotocol/ui': { mimeTypes: ['text/html;profile=mcp-app'] } };
  const client = new Client({ name: 'host', version: '1' }, { capabilities: { extensions } });
  const args = [join(root, 'dist/quorate.mjs'), 'serve', '--run', join(root, 'src/engines/harness/testdata')];
  await client.connect(new StdioClientTransport({ command: productNode, args, cwd: scratch, env: { ...env } }));
  const browser = new Browser(surroundings);
  try {
    const { tools } = await client.listTools();
    const drawingTools = tools.filter(({ _meta: meta }) => meta?.ui !== undefined).map(({ name }) => name);
    const open = async (answer: ShownAnswer): Promise<BrowserPage> => {
      const path = await writeHostPage(root, scratch, answer);
      const page = await BrowserPage.open(browser, pathToFileURL(path).href, WIDTH_PX, HEIGHT_PX);
      await pause(DRAWING_MS);
      return page;
    };
    return await use({ drawingTools, answerOf: (name) => answerOf(client, name), open });
  } finally {
    await browser.close();
    await client.close();
  }
}

async function answerOf(client: Client, name: string): Promise<Answer> {
  const result = await client.callTool({ name, arguments: { ...DRAWN_CALLS[name] } });
  const text = result.content.map((each) => (each.type === 'text' ? each.text : '')).join('');
  const tokens = countTokens(text);
  expectThat(tokens <= TOKENS_MAX, `the model gets ${tokens} tokens of ${name}:\n${text}`);
  expectThat(result._meta?.[PAGE_KEY] !== undefined, `${name} drew nothing: ${text}`);
  const [content] = (await client.readResource({ uri: 'ui://quorate/viewer' })).contents;
  expectThat(content !== undefined && 'text' in content, 'the view has no text');
  return { viewer: content.text, result, tokens };
}

/** Nothing is sent until the person sends it; then it is about the step that is shown. */
async function asksAboutStep(page: BrowserPage): Promise<void> {
  // To the first buttons of the view.
  await page.press('Tab');
  await page.press('Tab');
  await page.press('ArrowLeft');
  await page.press('ArrowLeft');
  expectThat((await page.read('document.title')) === '', 'something was sent before the person sent it');
  // Past two more buttons for the zoom, and the picture.
  for (let stop = 0; stop < 4; stop++) await page.press('Tab');
  await page.type('Why may n2 vote again?');
  await page.press('Enter');
  await pause(200);
  const sent = String(await page.read('document.title'));
  expectThat(sent.includes('Why may n2 vote again?') && sent.includes('> 6. n2 restarts'), `it sent: ${sent}`);
  expectThat(page.complaints.length === 0, page.complaints.join('\n'));
}
