/**
 * One page of a headless browser, used as a person would: by clicks, keys and what is to be seen.
 */
import { z } from 'zod';
import type { Browser } from './browser.ts';
import { expectThat } from './check.ts';

const evaluated = z.looseObject({
  result: z.looseObject({ value: z.unknown() }),
  exceptionDetails: z.looseObject({ text: z.string() }).optional(),
});
/** What the browser itself does at a key, it does by these. */
const ACTING_KEYS: Readonly<Record<string, object>> = {
  Tab: { windowsVirtualKeyCode: 9 },
  Enter: { windowsVirtualKeyCode: 13, text: '\r' },
};
const performanceMetrics = z.object({ metrics: z.array(z.object({ name: z.string(), value: z.number() })) });
const point = z.object({ x: z.number(), y: z.number() });

export class BrowserPage {
  /** What the page complained about: exceptions, and what its policy forbade. */
  readonly complaints: string[] = [];
  private readonly browser: Browser;
  private readonly session: string;

  private constructor(browser: Browser, session: string) {
    this.browser = browser;
    this.session = session;
    browser.onEvent(({ method, params }) => {
      if (method === 'Runtime.exceptionThrown' || method === 'Log.entryAdded')
        this.complaints.push(JSON.stringify(params));
    });
  }

  static async open(browser: Browser, url: string, width: number, height: number): Promise<BrowserPage> {
    const { targetId } = z
      .object({ targetId: z.string() })
      .parse(await browser.send('Target.createTarget', { url: 'about:blank' }));
    const attached = await browser.send('Target.attachToTarget', { targetId, flatten: true });
    const page = new BrowserPage(browser, z.object({ sessionId: z.string() }).parse(attached).sessionId);
    for (const domain of ['Page', 'Runtime', 'Log']) await page.send(`${domain}.enable`);
    await page.send('Performance.enable', { timeDomain: 'threadTicks' });
    await page.send('Emulation.setDeviceMetricsOverride', { width, height, deviceScaleFactor: 1, mobile: false });
    const loaded = new Promise<void>((resolve) => {
      browser.onEvent(({ method }) => method === 'Page.loadEventFired' && resolve());
    });
    await page.send('Page.navigate', { url });
    await loaded;
    return page;
  }

  /** The value of a JavaScript expression, or what it promises. */
  async read(expression: string): Promise<unknown> {
    const answer = evaluated.parse(
      await this.send('Runtime.evaluate', { expression, returnByValue: true, awaitPromise: true }),
    );
    expectThat(answer.exceptionDetails === undefined, `${expression}: ${answer.exceptionDetails?.text}`);
    return answer.result.value;
  }

  /** Presses and releases the mouse in the middle of an element. */
  async click(selector: string): Promise<void> {
    const at = await this.middleOf(selector);
    for (const type of ['mousePressed', 'mouseReleased']) {
      await this.send('Input.dispatchMouseEvent', { type, ...at, button: 'left', clickCount: 1 });
    }
    await this.drawn();
  }

  async type(text: string): Promise<void> {
    await this.send('Input.insertText', { text });
    await this.drawn();
  }

  async press(key: string): Promise<void> {
    const pressed = { key, ...ACTING_KEYS[key] };
    for (const type of ['keyDown', 'keyUp']) await this.send('Input.dispatchKeyEvent', { type, ...pressed });
    await this.drawn();
  }

  /** Turns the wheel over the middle of an element; negative is away from the person. */
  async wheel(selector: string, deltaY: number): Promise<void> {
    await this.send('Input.dispatchMouseEvent', {
      type: 'mouseWheel',
      ...(await this.middleOf(selector)),
      deltaX: 0,
      deltaY,
    });
    await this.drawn();
  }

  /** Pages draw what an action changes with the next frame. */
  private async drawn(): Promise<void> {
    await this.read('new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(() => drawn(0))))');
  }

  /** What the page has computed so far, other programs on the machine aside. */
  async computedMs(): Promise<number> {
    const { metrics } = performanceMetrics.parse(await this.send('Performance.getMetrics'));
    return (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? 0) * 1000;
  }

  /** A PNG of what is to be seen. */
  async screenshot(): Promise<Buffer> {
    const answer = await this.send('Page.captureScreenshot', { format: 'png' });
    return Buffer.from(z.object({ data: z.string() }).parse(answer).data, 'base64');
  }

  private async middleOf(selector: string): Promise<z.infer<typeof point>> {
    const middle = `(({ x, y, width, height }) => ({ x: x + width / 2, y: y + height / 2 }))`;
    const box = `document.querySelector(${JSON.stringify(selector)}).getBoundingClientRect()`;
    return point.parse(await this.read(`${middle}(${box})`));
  }

  private send(method: string, params: object = {}): Promise<unknown> {
    return this.browser.send(method, params, this.session);
  }
}
