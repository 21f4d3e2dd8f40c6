import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { renderHistoryPage } from '../diagrams/history-page.ts';
import { renderStepsPage } from '../diagrams/steps-page.ts';
import { STALE_READ } from '../diagrams/testdata/small-histories.ts';
import { renderViewer } from './viewer-page.ts';

const digestsOf = (html: string): string[] =>
  [...html.matchAll(/<script>([\s\S]*?)<\/script>/g)].map(
    ([, text = '']) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`,
  );

const STEPS = renderStepsPage({
  title: 'A <b>',
  violation: 'x is 2',
  property: 'p',
  lanes: [{ name: 'x', states: [['1'], ['2']] }],
  steps: [{ text: 'initial state' }, { text: 'add' }],
});

test("the viewer's CSP allows exactly its own script and the scripts of the pages that it shows", () => {
  const viewer = renderViewer();
  const policy = /script-src ([^;]*);/.exec(viewer)?.[1]?.split(' ');
  const history = renderHistoryPage({ title: 'A stale read', history: STALE_READ });
  const digests = [viewer, STEPS, history].flatMap(digestsOf);
  expect(new Set(policy)).toEqual(new Set(digests));
  expect(viewer).not.toMatch(/src=|https?:/);
});

test('a steps page lists every state and escapes its input', () => {
  expect(STEPS).toContain('<h1>A &#60;b&#62;</h1>');
  expect(STEPS).toContain('<h2>1. add</h2>');
  expect(STEPS).toContain('<td><mark>2</mark></td>');
});
