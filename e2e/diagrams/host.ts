/**
 * A minimal MCP Apps host based on the extension's reference bridge. It shows the viewer in a sandboxed frame under the
 * Content Security Policy of the specification, and records the viewer's messages as JSON in the page title.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';

export interface HostedResult {
  readonly viewer: string;
  readonly result: unknown;
  readonly theme: 'light' | 'dark';
}

/** https://github.com/modelcontextprotocol/ext-apps/blob/main/specification/2026-01-26/apps.mdx, without any domain. */
const POLICY = [
  "default-src 'none'",
  "script-src 'self' 'unsafe-inline'",
  "style-src 'self' 'unsafe-inline'",
  "img-src 'self' data:",
  "media-src 'self' data:",
  "connect-src 'none'",
  "frame-src 'none'",
  "object-src 'none'",
  "base-uri 'self'",
].join('; ');

const SCRIPT = `
import { AppBridge, PostMessageTransport } from '@modelcontextprotocol/ext-apps/app-bridge';
const { viewer, result, theme } = JSON.parse(document.getElementById('answer').textContent);
const frame = document.querySelector('iframe');
const messages = [];
const bridge = new AppBridge(null, { name: 'host', version: '1' }, { message: { text: {} } }, { hostContext: { theme } });
bridge.onmessage = async (message) => { messages.push(message); document.title = JSON.stringify(messages); return {}; };
bridge.onsizechange = ({ height }) => { frame.style.height = height + 'px'; };
bridge.oninitialized = async () => {
  await bridge.sendToolInput({ arguments: {} });
  await bridge.sendToolResult(result);
};
await bridge.connect(new PostMessageTransport(frame.contentWindow, frame.contentWindow));
frame.srcdoc = viewer.replace('<head>', ${JSON.stringify(`<head><meta http-equiv="Content-Security-Policy" content="${POLICY}"/>`)});
`;

/** Writes the page, and returns its path. */
export async function writeHostPage(root: string, folder: string, hosted: HostedResult): Promise<string> {
  const bundle = join(folder, 'host.js');
  await build({
    stdin: { contents: SCRIPT, resolveDir: root },
    bundle: true,
    format: 'esm',
    outfile: bundle,
    logLevel: 'warning',
  });
  const inline = (text: string): string => text.replaceAll('</', '<\\/');
  const path = join(folder, `host-${hosted.theme}.html`);
  const colors = hosted.theme === 'dark' ? 'background:#1f1f1e;color:#eee' : 'background:#fff;color:#222';
  const frame = '<iframe sandbox="allow-scripts" style="border:1px solid #8888;border-radius:8px;width:100%"></iframe>';
  writeFileSync(
    path,
    `<!DOCTYPE html><meta charset="utf-8"/><title></title><body style="margin:8px;${colors}">${frame}` +
      `<script type="application/json" id="answer">${inline(JSON.stringify(hosted))}</script>` +
      `<script type="module">${inline(readFileSync(bundle, 'utf8'))}</script>`,
  );
  return path;
}
