/**
 * The page of a violating history, as a browser shows it: the culprit is in view when it opens, on wide and on narrow
 * screens, and zooming, searching and choosing an operation change what is to be seen. Leaves a picture in `dist/`.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { minimiseViolation } from '../src/engines/histories/explanation/minimise-history.ts';
import { checkLinearizability } from '../src/engines/histories/linearizability/linearizability.ts';
import { readHistory } from '../src/engines/histories/readers/read-history.ts';
import { stepBudget } from '../src/kernel/budget.ts';
import { renderHistoryPage } from '../src/render/diagrams/history-page.ts';
import { drawnLinearizability } from '../tools/check-history/drawn-history.ts';
import { Browser } from './browser.ts';
import { BrowserPage } from './browser-page.ts';
import { type Check, expectThat, type Surroundings } from './check.ts';

const HISTORY = 'src/engines/histories/linearizability/testdata/etcd_000.log';
const PICTURE = 'dist/history-page.png';

export function historyPageChecks(surroundings: Surroundings): readonly Check[] {
  const { root, scratch } = surroundings;
  return [
    {
      name: 'chromium: the page of a history opens on the culprit, zooms and searches',
      run: async () => {
        const path = join(scratch, 'history.html');
        writeFileSync(path, pageOf(readFileSync(join(root, HISTORY), 'utf8')));
        const browser = new Browser(surroundings);
        try {
          const url = pathToFileURL(path).href;
          await opensOnCulprit(await BrowserPage.open(browser, url, 400, 800));
          const page = await BrowserPage.open(browser, url, 1400, 900);
          await opensOnCulprit(page);
          writeFileSync(join(root, PICTURE), await page.screenshot());
          await zooms(page);
          const found = await searches(page);
          expectThat(page.complaints.length === 0, page.complaints.join('\n'));
          return `${found}; picture in ${PICTURE}`;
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
  const minimal = minimiseViolation(result.violation, spec, stepBudget(1e8));
  return renderHistoryPage({ title: 'etcd', history: drawnLinearizability(history, result, spec, minimal) });
}

async function opensOnCulprit(page: BrowserPage): Promise<void> {
  const isSeen = await page.read(`(() => {
    const { x, y, width, height } = document.querySelector('.ln-alarm[id] rect').getBoundingClientRect();
    return document.elementFromPoint(x + width / 2, y + height / 2)?.closest('.ln-alarm') != null;
  })()`);
  expectThat(isSeen === true, 'the culprit is not in view when the page opens');
}

async function zooms(page: BrowserPage): Promise<void> {
  const barWidth = async () =>
    Number(await page.read(`document.querySelector('.ln-alarm[id] rect').getBoundingClientRect().width`));
  const before = await barWidth();
  const seen = await page.screenshot();
  await page.click('#zoom-in');
  const after = await barWidth();
  expectThat(Math.abs(after / before - 2) < 0.01, `zooming in made a bar of ${before} px ${after} px wide`);
  expectThat(!seen.equals(await page.screenshot()), 'zooming in changed nothing that is to be seen');
  await page.click('#whole');
}

async function searches(page: BrowserPage): Promise<string> {
  const seen = await page.screenshot();
  await page.click('#find');
  await page.type('read value:2');
  const found = String(await page.read(`document.getElementById('found').value`));
  const count = Number.parseInt(found, 10);
  expectThat(count > 1, `several reads returned 2, the search says: ${found}`);
  expectThat(!seen.equals(await page.screenshot()), 'searching changed nothing that is to be seen');
  const details = new Set<string>();
  for (let match = 0; match < count; match++) {
    await page.press('Enter');
    details.add(String(await page.read(`document.getElementById('detail').value`)));
  }
  const wrong = [...details].filter((detail) => !detail.includes(': read 2\n'));
  expectThat(details.size === count && wrong.length === 0, `${count} matches are told as:\n${[...details].join('\n')}`);
  return found;
}
