/**
 * The page that hosts with MCP Apps embed in a conversation (https://apps.extensions.modelcontextprotocol.io). It stays
 * empty until the host passes it a tool result. The tool's HTML page is in the result's `_meta`, which hosts pass to
 * this view but not to the model.
 *
 * The viewer loads no external resources. Its CSP allows only the scripts of our own pages, whatever an embedded page
 * contains.
 */
import { renderHtmlPage } from '../diagrams/page/html-page.ts';
import { LANES_SCRIPT } from '../diagrams/page/page-script.generated.ts';
import { VIEWER_SCRIPT } from './viewer-script.ts';

export function renderViewer(): string {
  return renderHtmlPage({
    title: 'quorate',
    style: STYLE,
    body: [
      '<main id="page"></main>',
      '<p id="notice" role="status">Waiting for the result…</p>',
      '<div id="ask" hidden=""><label for="question">Ask about <span id="selected">this diagram</span></label> ' +
        '<input id="question" autocomplete="off"/> <button type="button" id="send">Send to the model</button> <output id="sent"></output></div>',
    ],
    scripts: [VIEWER_SCRIPT],
    allowed: [LANES_SCRIPT],
  });
}

/**
 * The embedded frame is smaller than a window and grows with the page, so no style may depend on the viewport height.
 */
const STYLE = [
  'body{padding:8px 12px}',
  'h1{font-size:16px;margin:4px 0}',
  'section{margin:8px 0;padding:8px 12px}',
  // The frame is as tall as the page, so the limit cannot be in viewport units.
  '#page figure{max-height:420px}',
  '#page td:first-child{min-width:0}',
  '#notice:empty{display:none}',
  '#ask:not([hidden]){display:flex;flex-wrap:wrap;align-items:center;gap:6px 8px;margin:8px 0}',
  '#question{flex:1 1 14em;min-width:0}',
].join('\n');
