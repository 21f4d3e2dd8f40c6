/**
 * The view's side of MCP Apps, version 2026-01-26, as the text of a browser script: JSON-RPC by `postMessage` with the
 * host around it. Only what this page needs is here, so that it stays small: hosts fetch it for every conversation.
 *
 * What the person looks at reaches the model only if they send it: as a message of theirs, with the words that they have
 * selected quoted under the question.
 */
import type { PageScript } from '../diagrams/page/html-page.ts';

/** The member of a result's `_meta` that holds the page. */
export const PAGE_KEY = 'io.github.quorate/page';

export const VIEWER_SCRIPT: PageScript = {
  digest: 'XzuDZscNpkS3sT4246A+T0mEgQMS6+lfyHgkQgcfxVw=',
  text: `'use strict';
{
  const QUOTE_LENGTH_MAX = 1500;
  const byId = (id) => document.getElementById(id);
  const [place, notice, ask, question] = ['page', 'notice', 'ask', 'question'].map(byId);
  const waiting = new Map();
  const tell = (message) => parent.postMessage({ jsonrpc: '2.0', ...message }, '*');
  const request = (method, params) => new Promise((resolve, reject) => {
    const id = waiting.size + 1;
    waiting.set(id, { resolve, reject });
    tell({ id, method, params });
  });

  let theme;
  const schemes = new Map();
  // A host may be dark on a light screen, which the page's style could not know.
  const applyTheme = () => {
    if (theme === undefined) return;
    document.documentElement.style.colorScheme = theme;
    for (const sheet of document.styleSheets) {
      for (const rule of sheet.cssRules) {
        if (!(rule instanceof CSSMediaRule)) continue;
        if (!schemes.has(rule) && rule.conditionText.includes('prefers-color-scheme')) {
          schemes.set(rule, rule.conditionText.includes('dark') ? 'dark' : 'light');
        }
        if (schemes.has(rule)) rule.media.mediaText = schemes.get(rule) === theme ? 'all' : 'not all';
      }
    }
  };
  const learn = (context) => {
    theme = context?.theme ?? theme;
    applyTheme();
  };

  const show = ({ _meta: meta, structuredContent, isError }) => {
    const html = meta?.['${PAGE_KEY}'];
    if (typeof html !== 'string') {
      notice.textContent = isError ? 'The call failed; the conversation says why.' : structuredContent?.summary ?? 'Nothing to draw.';
      return;
    }
    notice.textContent = '';
    const drawn = new DOMParser().parseFromString(html, 'text/html');
    const scripts = [...drawn.scripts].filter(({ type }) => type === '');
    for (const script of scripts) script.remove();
    place.replaceChildren(...drawn.querySelectorAll('head > style'), ...drawn.body.childNodes);
    applyTheme();
    for (const { textContent } of scripts) {
      const script = document.createElement('script');
      script.textContent = textContent;
      document.body.append(script);
    }
    byId('selected').textContent = selected()?.dataset.selection ?? 'this picture';
  };

  const selected = () => place.querySelector('[data-selection]:not([hidden])');
  // Not a form: hosts may forbid those in a frame.
  const send = async () => {
    const asked = question.value.trim();
    if (asked === '') return;
    const quoted = (selected()?.innerText.trim() ?? '').slice(0, QUOTE_LENGTH_MAX).replace(/^/gm, '> ');
    const title = place.querySelector('h1')?.innerText ?? '';
    const text = asked + '\\n\\nAbout the picture "' + title + '"' + (selected() === null ? '' : ', at this place:\\n' + quoted);
    const answer = await request('ui/message', { role: 'user', content: [{ type: 'text', text }] }).catch(() => ({ isError: true }));
    byId('sent').value = answer.isError ? 'The host did not take it.' : 'Sent.';
    if (!answer.isError) question.value = '';
  };
  byId('send').onclick = send;
  question.onkeydown = ({ key, isComposing }) => { if (key === 'Enter' && !isComposing) send(); };

  const heard = {
    'ui/notifications/tool-result': show,
    'ui/notifications/tool-cancelled': () => { notice.textContent = 'The call was cancelled.'; },
    'ui/notifications/host-context-changed': learn,
  };
  const answered = { ping: () => ({}), 'ui/resource-teardown': () => ({}) };
  addEventListener('message', ({ source, data }) => {
    if (source !== parent || data?.jsonrpc !== '2.0') return;
    const { id, method, params, result, error } = data;
    if (method === undefined) {
      if (error === undefined) waiting.get(id)?.resolve(result);
      else waiting.get(id)?.reject(error);
    } else if (id === undefined) heard[method]?.(params ?? {});
    else if (method in answered) tell({ id, result: answered[method]() });
    else tell({ id, error: { code: -32601, message: 'this view has no ' + method } });
  });

  const tellSize = () => tell({
    method: 'ui/notifications/size-changed',
    params: { height: Math.ceil(document.documentElement.getBoundingClientRect().height) },
  });
  request('ui/initialize', {
    appInfo: { name: 'quorate', version: '1' },
    appCapabilities: { availableDisplayModes: ['inline', 'fullscreen'] },
    protocolVersion: '2026-01-26',
  }).then(({ hostContext, hostCapabilities }) => {
    learn(hostContext);
    ask.hidden = hostCapabilities?.message === undefined;
    tell({ method: 'ui/notifications/initialized' });
    new ResizeObserver(tellSize).observe(document.documentElement);
  });
}
`,
};
