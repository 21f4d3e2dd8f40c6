/** A page in a headless browser, driven by mouse and keyboard events. */
import { z } from 'zod';
import type { Browser } from './browser.ts';
import { expectThat } from './check.ts';

const evaluated = z.looseObject({
  result: z.looseObject({ value: z.unknown().optional() }),
  exceptionDetails: z.looseObject({ text: z.string() }).optional(),
});
/** Keys need these extra fields to trigger the browser's default action. */
const KEY_EVENT_FIELDS: Readonly<Record<string, object>> = {
  Tab: { windowsVirtualKeyCode: 9 },
  Enter: { windowsVirtualKeyCode: 13, text: '\r' },
};
const performanceMetrics = z.object({ metrics: z.array(z.object({ name: z.string(), value: z.number() })) });
const point = z.object({ x: z.number(), y: z.number() });

export class BrowserPage {
  /** Uncaught exceptions and log entries, including Content Security Policy violations. */
  readonly errors: string[] = [];
  private readonly browser: Browser;
  private readonly session: string;

  private constructor(browser: Browser, session: string) {
    this.browser = browser;
    this.session = session;
    browser.onEvent(({ method, params }) => {
      if (method === 'Runtime.exceptionThrown' || method === 'Log.entryAdded') this.errors.push(JSON.stringify(params));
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
    await page.goTo(url);
    return page;
  }

  goTo(url: string): Promise<void> {
    return this.load(() => this.send('Page.navigate', { url }));
  }

  /** Clicks a button that submits its form, and waits for the next page. */
  submit(selector: string): Promise<void> {
    return this.load(() => this.dispatchClick(selector));
  }

  async chooseFile(selector: string, path: string): Promise<void> {
    const expression = `document.querySelector(${JSON.stringify(selector)})`;
    const { result } = evaluated.parse(await this.send('Runtime.evaluate', { expression }));
    await this.send('DOM.setFileInputFiles', { objectId: result.objectId, files: [path] });
  }

  /** Evaluates a JavaScript expression and awaits its value. */
  async evaluate(expression: string): Promise<unknown> {
    const response = evaluated.parse(
      await this.send('Runtime.evaluate', { expression, returnByValue: true, awaitPromise: true }),
    );
    expectThat(response.exceptionDetails === undefined, `${expression}: ${response.exceptionDetails?.text}`);
    return response.result.value;
  }

  /** Clicks the center of an element. */
  async click(selector: string): Promise<void> {
    await this.dispatchClick(selector);
    await this.nextFrame();
  }

  async type(text: string): Promise<void> {
    await this.send('Input.insertText', { text });
    await this.nextFrame();
  }

  async press(key: string): Promise<void> {
    const pressed = { key, ...KEY_EVENT_FIELDS[key] };
    for (const type of ['keyDown', 'keyUp']) await this.send('Input.dispatchKeyEvent', { type, ...pressed });
    await this.nextFrame();
  }

  /** Scrolls the wheel over the center of an element. A negative delta scrolls up. */
  async wheel(selector: string, deltaY: number): Promise<void> {
    await this.send('Input.dispatchMouseEvent', {
      type: 'mouseWheel',
      ...(await this.centerOf(selector)),
      deltaX: 0,
      deltaY,
    });
    await this.nextFrame();
  }

  /** Waits for the frame that shows the effect of an action. */
  private async nextFrame(): Promise<void> {
    await this.evaluate(
      'new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(() => resolve(0))))',
    );
  }

  /** CPU time of the page so far, which does not depend on other load. */
  async cpuTimeMs(): Promise<number> {
    const { metrics } = performanceMetrics.parse(await this.send('Performance.getMetrics'));
    return (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? 0) * 1000;
  }

  /** A PNG of the viewport. */
  async screenshot(): Promise<Buffer> {
    const response = await this.send('Page.captureScreenshot', { format: 'png' });
    return Buffer.from(z.object({ data: z.string() }).parse(response).data, 'base64');
  }

  private async load(navigate: () => Promise<unknown>): Promise<void> {
    const loaded = new Promise<void>((resolve) => {
      this.browser.onEvent(({ method }) => method === 'Page.loadEventFired' && resolve());
    });
    await navigate();
    await loaded;
  }

  private async dispatchClick(selector: string): Promise<void> {
    const at = await this.centerOf(selector);
    for (const type of ['mousePressed', 'mouseReleased']) {
      await this.send('Input.dispatchMouseEvent', { type, ...at, button: 'left', clickCount: 1 });
    }
  }

  private async centerOf(selector: string): Promise<z.infer<typeof point>> {
    const middle = `(({ x, y, width, height }) => ({ x: x + width / 2, y: y + height / 2 }))`;
    const box = `document.querySelector(${JSON.stringify(selector)}).getBoundingClientRect()`;
    return point.parse(await this.evaluate(`${middle}(${box})`));
  }

  private send(method: string, params: object = {}): Promise<unknown> {
    return this.browser.send(method, params, this.session);
  }
}
