/**
 * The one page that hosts with MCP Apps show in a conversation (https://apps.extensions.modelcontextprotocol.io). It is
 * empty until the host passes it the result of a call: the page that the tool drew for the person is in the result's
 * `_meta`, which hosts give to this view and not to the model.
 *
 * It loads nothing. Its policy lets only the scripts of our own pages run, whatever a drawn page says.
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
      '<p id="notice" role="status">Waiting for the answer…</p>',
      '<div id="ask" hidden=""><label for="question">Ask about <span id="selected">this picture</span></label> ' +
        '<input id="question" autocomplete="off"/> <button type="button" id="send">Send to the model</button> <output id="sent"></output></div>',
    ],
    scripts: [VIEWER_SCRIPT],
    allowed: [LANES_SCRIPT],
  });
}

/** A conversation is narrower and lower than a window, and grows with the page: nothing may depend on its height. */
const STYLE = [
  'body{padding:8px 12px}',
  'h1{font-size:16px;margin:4px 0}',
  'section{margin:8px 0;padding:8px 12px}',
  // The frame is as high as the page, so no part of its height can be the limit.
  '#page figure{max-height:420px}',
  '#page td:first-child{min-width:0}',
  '#notice:empty{display:none}',
  '#ask:not([hidden]){display:flex;flex-wrap:wrap;align-items:center;gap:6px 8px;margin:8px 0}',
  '#question{flex:1 1 14em;min-width:0}',
].join('\n');
