/**
 * The picture on the page: draws what is in view, at most once for each frame of the screen, and keeps where that is.
 */
import { grouped } from '../../../kernel/time-text.ts';
import type { LaneView } from '../lanes/in-view.ts';
import type { Focus, LanePicture, Stretch, Told } from '../lanes/lane-picture.ts';
import { lanesRenderer, type RenderedLanes } from '../lanes/render-lanes.ts';
import { around, type Ends, moved, zoomed } from './stretch.ts';

export const byId = <E extends HTMLElement>(id: string): E => document.getElementById(id) as E;

/** Something in the picture that can be chosen, with its place in natural size. */
export interface Item extends Stretch {
  readonly told: Told;
  readonly lane: number;
}

export class PictureView {
  readonly picture: LanePicture;
  readonly figure: HTMLElement;
  frame: RenderedLanes;
  found: ReadonlySet<Told> = new Set();
  chosen: Item | undefined;
  cursor: Stretch | undefined;
  private stretch: Stretch;
  private scrollPx = 0;
  private isDue = false;
  private readonly render: (view: LaneView) => RenderedLanes;

  constructor(picture: LanePicture, figure: HTMLElement) {
    this.picture = picture;
    this.figure = figure;
    this.render = lanesRenderer(picture);
    this.stretch = { fromPx: 0, toPx: picture.lengthPx };
    figure.classList.add('zooms');
    this.frame = this.draw();
    const { focus } = picture;
    // Where labels still fit, nothing needs to be out of view.
    if (focus !== undefined && this.ends.screenPx < 0.7 * picture.lengthPx) this.reveal(focus, focus.lane ?? 0, true);
    new ResizeObserver(() => this.drawSoon()).observe(figure);
  }

  get ends(): Ends {
    return { lengthPx: this.picture.lengthPx, screenPx: this.frame.lengthPx };
  }

  /** `clientX` is a place on the screen; the middle without it. */
  zoom(factor: number, clientX?: number): void {
    this.stretch = zoomed(this.stretch, factor, clientX === undefined ? 0.5 : this.partAt(clientX), this.ends);
    this.drawSoon();
  }

  /** Parts of what is in view to the right, and px down. */
  move(part: number, downPx = 0): void {
    this.stretch = moved(this.stretch, part, this.ends);
    this.scrollPx = Math.min(this.frame.scrollMaxPx, Math.max(0, this.scrollPx + downPx));
    this.drawSoon();
  }

  showAll(): void {
    this.stretch = { fromPx: 0, toPx: this.picture.lengthPx };
    this.drawSoon();
  }

  /** Moves there if it is out of view, or drawn as one with others. */
  reveal(shown: Focus, lane: number, always = false): void {
    const { fromPx, toPx } = this.stretch;
    const isInView = shown.fromPx >= fromPx && Math.min(shown.toPx, shown.fromPx + 40) <= toPx;
    if (always || !isInView || this.frame.together > 0) this.stretch = around(shown, this.ends);
    const { lanes } = this.picture;
    const topPx = lanes.slice(0, lane).reduce((sum, { heightPx }) => sum + heightPx, 0);
    const seenPx = lanes.reduce((sum, { heightPx }) => sum + heightPx, 0) - this.frame.scrollMaxPx;
    const isSeen = topPx >= this.scrollPx && topPx + (lanes[lane]?.heightPx ?? 0) <= this.scrollPx + seenPx;
    if (!isSeen) this.scrollPx = Math.min(this.frame.scrollMaxPx, Math.max(0, topPx - seenPx / 2));
    this.drawSoon();
  }

  drawSoon(): void {
    if (this.isDue) return;
    this.isDue = true;
    requestAnimationFrame(() => {
      this.isDue = false;
      this.frame = this.draw();
    });
  }

  /** In natural size. */
  placeAt(clientX: number): number {
    return this.stretch.fromPx + this.partAt(clientX) * (this.stretch.toPx - this.stretch.fromPx);
  }

  partAt(clientX: number): number {
    const part = (clientX - this.figure.getBoundingClientRect().left) / this.unit - this.frame.leftPx;
    return Math.min(1, Math.max(0, part / this.frame.lengthPx));
  }

  /** Px of the screen for one of the drawing: it grows with the texts of the page. */
  get unit(): number {
    return Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16;
  }

  private draw(): RenderedLanes {
    const { figure, stretch, scrollPx, found, chosen, cursor, unit } = this;
    const heightMaxPx = Number.parseFloat(getComputedStyle(figure).maxHeight) / unit;
    const frame = this.render({
      stretch,
      scrollPx,
      found,
      chosen: chosen?.told,
      widthPx: figure.clientWidth / unit,
      heightMaxPx,
      ...(cursor === undefined ? {} : { cursor }),
    });
    figure.innerHTML = frame.svg;
    byId<HTMLOutputElement>('hints').value = hintsOf(frame);
    return frame;
  }
}

/** What is not to be seen at once, and how to see it. */
function hintsOf({ together, scrollMaxPx }: RenderedLanes): string {
  return [
    ...(together > 0 ? [`${grouped(together)} drawn as columns: zoom in for each.`] : []),
    ...(scrollMaxPx > 0 ? ['There are more lanes: drag the picture, or press ↑ and ↓ on it.'] : []),
  ].join(' ');
}
