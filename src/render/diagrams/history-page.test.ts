import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { renderHistoryPage } from './history-page.ts';
import { STALE_READ, WRITE_SKEW } from './testdata/small-histories.ts';
import { markupErrors, pageMarkup } from './testdata/xml-checker.ts';

test('shows the verdict, the operations involved and the possible states', () => {
  const html = renderHistoryPage({ title: 'A <stale> read', history: STALE_READ, reproduce: 'quorate check a.edn' });
  for (const part of [
    '<title>A &#60;stale&#62; read</title>',
    '<b>Violated.</b> Process 1 read 1 (line 10), but',
    'and all of them are needed',
    '<strong><a href="#op-4">process 1: read 1</a></strong>, which cannot be linearized</td><td>30 ms, line 8</td><td>34 ms, line 10</td>',
    '<tr><td>3</td><td>it would have returned 3</td><td><a href="#op-2">process 2: write 3</a></td></tr>',
    '<code>quorate check a.edn</code>',
    'id="op-4"',
  ]) {
    expect(html.includes(part), part).toBe(true);
  }
  expect(markupErrors(pageMarkup(html))).toEqual([]);
});

test('lists a cycle edge by edge', () => {
  const html = renderHistoryPage({ title: 'Write skew', history: WRITE_SKEW });
  expect(html).toContain('<td>rw</td><td>T1 &#60; T2, because T1 read x = 0 and did not observe');
  expect(html).toContain('<a href="#op-0">T1, process a: r(x) = 0 · w(y, 1)</a>');
  expect(html).not.toContain('Reproduce this check');
  expect(markupErrors(pageMarkup(html))).toEqual([]);
});

test('loads no external resources, and its CSP allows only its own scripts', () => {
  const html = renderHistoryPage({ title: 'A stale read', history: STALE_READ });
  const digests = [...html.matchAll(/<script>([\s\S]*?)<\/script>/g)].map(([, text = '']) =>
    createHash('sha256').update(text).digest('base64'),
  );
  const policy = /Content-Security-Policy" content="([^"]*)"/.exec(html)?.[1];
  expect(policy).toContain(`default-src 'none'`);
  expect(policy).toContain(`script-src ${digests.map((digest) => `'sha256-${digest}'`).join(' ')};`);
  expect(html.replaceAll('http://www.w3.org/2000/svg', '')).not.toMatch(/https?:|src=|href="[^#]|@import|url\((?!#)/);
});
