/**
 * Opens the page of a non-linearizable history in a browser. The violating operation must be in view on wide and narrow
 * screens, and zoom, search and selection must update the view. Saves a screenshot in `dist/`.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { minimizeViolation } from '../src/engines/histories/explanation/minimize-history.ts';
import { checkLinearizability } from '../src/engines/histories/linearizability/linearizability.ts';
import { readHistory } from '../src/engines/histories/readers/read-history.ts';
import { stepBudget } from '../src/kernel/budget.ts';
import { renderHistoryPage } from '../src/render/diagrams/history-page.ts';
import { linearizabilityDiagram } from '../tools/check-history/history-diagram.ts';
import { Browser } from './browser.ts';
import { BrowserPage } from './browser-page.ts';
import { type Check, type CheckContext, expectThat } from './check.ts';

const HISTORY = 'src/engines/histories/linearizability/testdata/etcd_000.log';
const SCREENSHOT = 'dist/history-page.png';

export function historyPageChecks(context: CheckContext): readonly Check[] {
  const { root, scratch } = context;
  return [
    {
      name: 'chromium: a history page opens at the violating operation, zooms and searches',
      run: async () => {
        const path = join(scratch, 'history.html');
        writeFileSync(path, pageOf(readFileSync(join(root, HISTORY), 'utf8')));
        const browser = new Browser(context);
        try {
          const url = pathToFileURL(path).href;
          await checkViolationInView(await BrowserPage.open(browser, url, 400, 800));
          const page = await BrowserPage.open(browser, url, 1400, 900);
          await checkViolationInView(page);
          writeFileSync(join(root, SCREENSHOT), await page.screenshot());
          await checkZoom(page);
          const found = await checkSearch(page);
          expectThat(page.errors.length === 0, page.errors.join('\n'));
          return `${found}; screenshot in ${SCREENSHOT}`;
        } finally {
          await browser.close();
        }
      },
    },
  ];
}

function pageOf(text: string): string {
  const spec = { name: 'cas-register' } as const;
  const history = readHistory([text]);
  const result = checkLinearizability(history, spec, {}, stepBudget(1e8));
  expectThat(result.violation !== undefined, `${HISTORY} is not linearizable, but no violation was found`);
  const minimal = minimizeViolation(result.violation, spec, stepBudget(1e8));
  return renderHistoryPage({ title: 'etcd', history: linearizabilityDiagram(history, result, spec, minimal) });
}

async function checkViolationInView(page: BrowserPage): Promise<void> {
  const isVisible = await page.evaluate(`(() => {
    const { x, y, width, height } = document.querySelector('.ln-alarm[id] rect').getBoundingClientRect();
    return document.elementFromPoint(x + width / 2, y + height / 2)?.closest('.ln-alarm') != null;
  })()`);
  expectThat(isVisible === true, 'the violating operation is not in view when the page opens');
}

async function checkZoom(page: BrowserPage): Promise<void> {
  const barWidth = async () =>
    Number(await page.evaluate(`document.querySelector('.ln-alarm[id] rect').getBoundingClientRect().width`));
  const before = await barWidth();
  const screenshot = await page.screenshot();
  await page.click('#zoom-in');
  const after = await barWidth();
  expectThat(
    Math.abs(after / before - 2) < 0.01,
    `zooming in changed the width of a bar from ${before} px to ${after} px`,
  );
  expectThat(!screenshot.equals(await page.screenshot()), 'zooming in did not change the view');
  await page.click('#whole');
}

async function checkSearch(page: BrowserPage): Promise<string> {
  const screenshot = await page.screenshot();
  await page.click('#find');
  await page.type('read value:2');
  const found = String(await page.evaluate(`document.getElementById('found').value`));
  const count = Number.parseInt(found, 10);
  expectThat(count > 1, `several reads returned 2, but the search reports: ${found}`);
  expectThat(!screenshot.equals(await page.screenshot()), 'searching did not change the view');
  const details = new Set<string>();
  for (let match = 0; match < count; match++) {
    await page.press('Enter');
    details.add(String(await page.evaluate(`document.getElementById('detail').value`)));
  }
  const wrong = [...details].filter((detail) => !detail.includes(': read 2\n'));
  expectThat(
    details.size === count && wrong.length === 0,
    `${count} matches have these details:\n${[...details].join('\n')}`,
  );
  return found;
}
