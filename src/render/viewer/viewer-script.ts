/**
 * The view side of MCP Apps (version 2026-01-26) as browser script source: JSON-RPC over `postMessage` with the host.
 * It implements only what this page needs, because hosts fetch it for every conversation.
 *
 * The model sees nothing of the page unless the user sends a question, which is posted as a user message with the
 * selection quoted below it.
 */
import type { PageScript } from '../diagrams/page/html-page.ts';

/** The field of a result's `_meta` that holds the page. */
export const PAGE_KEY = 'io.github.quorate/page';

export const VIEWER_SCRIPT: PageScript = {
  digest: 'Q4podTGcKdldK5QuATtb+mVz7vlQ8mKILlw5NMDnOa4=',
  text: `'use strict';
{
  const QUOTE_LENGTH_MAX = 1500;
  const byId = (id) => document.getElementById(id);
  const [container, notice, ask, question] = ['page', 'notice', 'ask', 'question'].map(byId);
  const pending = new Map();
  const post = (message) => parent.postMessage({ jsonrpc: '2.0', ...message }, '*');
  const request = (method, params) => new Promise((resolve, reject) => {
    const id = pending.size + 1;
    pending.set(id, { resolve, reject });
    post({ id, method, params });
  });

  let theme;
  const schemes = new Map();
  // The host's theme may differ from the system theme that media queries see.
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
  const applyContext = (context) => {
    theme = context?.theme ?? theme;
    applyTheme();
  };

  const show = ({ _meta: meta, structuredContent, isError }) => {
    const html = meta?.['${PAGE_KEY}'];
    if (typeof html !== 'string') {
      notice.textContent = isError ? 'The call failed; see the conversation for details.' : structuredContent?.summary ?? 'Nothing to show.';
      return;
    }
    notice.textContent = '';
    const page = new DOMParser().parseFromString(html, 'text/html');
    const scripts = [...page.scripts].filter(({ type }) => type === '');
    for (const script of scripts) script.remove();
    container.replaceChildren(...page.querySelectorAll('head > style'), ...page.body.childNodes);
    applyTheme();
    for (const { textContent } of scripts) {
      const script = document.createElement('script');
      script.textContent = textContent;
      document.body.append(script);
    }
    byId('selected').textContent = selected()?.dataset.selection ?? 'this diagram';
  };

  const selected = () => container.querySelector('[data-selection]:not([hidden])');
  // Not a form: hosts may block form submission in a frame.
  const send = async () => {
    const prompt = question.value.trim();
    if (prompt === '') return;
    const quoted = (selected()?.innerText.trim() ?? '').slice(0, QUOTE_LENGTH_MAX).replace(/^/gm, '> ');
    const title = container.querySelector('h1')?.innerText ?? '';
    const text = prompt + '\\n\\nAbout the diagram "' + title + '"' + (selected() === null ? '' : ', with this selection:\\n' + quoted);
    const response = await request('ui/message', { role: 'user', content: [{ type: 'text', text }] }).catch(() => ({ isError: true }));
    byId('sent').value = response.isError ? 'The host rejected the message.' : 'Sent.';
    if (!response.isError) question.value = '';
  };
  byId('send').onclick = send;
  question.onkeydown = ({ key, isComposing }) => { if (key === 'Enter' && !isComposing) send(); };

  const notificationHandlers = {
    'ui/notifications/tool-result': show,
    'ui/notifications/tool-cancelled': () => { notice.textContent = 'The call was canceled.'; },
    'ui/notifications/host-context-changed': applyContext,
  };
  const requestHandlers = { ping: () => ({}), 'ui/resource-teardown': () => ({}) };
  addEventListener('message', ({ source, data }) => {
    if (source !== parent || data?.jsonrpc !== '2.0') return;
    const { id, method, params, result, error } = data;
    if (method === undefined) {
      if (error === undefined) pending.get(id)?.resolve(result);
      else pending.get(id)?.reject(error);
    } else if (id === undefined) notificationHandlers[method]?.(params ?? {});
    else if (method in requestHandlers) post({ id, result: requestHandlers[method]() });
    else post({ id, error: { code: -32601, message: 'method not found: ' + method } });
  });

  const reportSize = () => post({
    method: 'ui/notifications/size-changed',
    params: { height: Math.ceil(document.documentElement.getBoundingClientRect().height) },
  });
  request('ui/initialize', {
    appInfo: { name: 'quorate', version: '1' },
    appCapabilities: { availableDisplayModes: ['inline', 'fullscreen'] },
    protocolVersion: '2026-01-26',
  }).then(({ hostContext, hostCapabilities }) => {
    applyContext(hostContext);
    ask.hidden = hostCapabilities?.message === undefined;
    post({ method: 'ui/notifications/initialized' });
    new ResizeObserver(reportSize).observe(document.documentElement);
  });
}
`,
};
