/** The interactive diagram. Holds the viewport, and renders it at most once per animation frame. */
import { formatThousands } from '../../../kernel/format-time.ts';
import type { LaneView } from '../lanes/in-view.ts';
import type { Annotated, Focus, LaneDiagram, PxRange } from '../lanes/lane-diagram.ts';
import { lanesRenderer, type RenderedLanes } from '../lanes/render-lanes.ts';
import { type Bounds, panRange, rangeAround, zoomRange } from './viewport.ts';

export const byId = <E extends HTMLElement>(id: string): E => document.getElementById(id) as E;

/** A selectable shape, with its position in unscaled diagram coordinates. */
export interface Item extends PxRange {
  readonly shape: Annotated;
  readonly lane: number;
}

export class DiagramView {
  readonly diagram: LaneDiagram;
  readonly figure: HTMLElement;
  frame: RenderedLanes;
  matches: ReadonlySet<Annotated> = new Set();
  selected: Item | undefined;
  cursor: PxRange | undefined;
  private range: PxRange;
  private scrollPx = 0;
  private isRenderScheduled = false;
  private readonly render: (view: LaneView) => RenderedLanes;

  constructor(diagram: LaneDiagram, figure: HTMLElement) {
    this.diagram = diagram;
    this.figure = figure;
    this.render = lanesRenderer(diagram);
    this.range = { fromPx: 0, toPx: diagram.lengthPx };
    figure.classList.add('zooms');
    this.frame = this.draw();
    const { focus, scaleMin = 0.7 } = diagram;
    // Zoom to a focus of natural size only if the whole diagram would be too small for its labels.
    if (focus !== undefined && (focus.isWhole === true || this.bounds.screenPx < scaleMin * diagram.lengthPx))
      this.reveal(focus, focus.lane ?? 0, true);
    new ResizeObserver(() => this.scheduleRender()).observe(figure);
  }

  get bounds(): Bounds {
    return { lengthPx: this.diagram.lengthPx, screenPx: this.frame.lengthPx };
  }

  /** Zooms around `clientX`, or around the center if it is omitted. */
  zoom(factor: number, clientX?: number): void {
    this.range = zoomRange(this.range, factor, clientX === undefined ? 0.5 : this.fractionAt(clientX), this.bounds);
    this.scheduleRender();
  }

  /** Pans right by a fraction of the visible width, and down by `downPx`. */
  move(fraction: number, downPx = 0): void {
    this.range = panRange(this.range, fraction, this.bounds);
    this.scrollPx = Math.min(this.frame.scrollMaxPx, Math.max(0, this.scrollPx + downPx));
    this.scheduleRender();
  }

  showAll(): void {
    this.range = { fromPx: 0, toPx: this.diagram.lengthPx };
    this.scheduleRender();
  }

  /** Scrolls and zooms to the target if it is out of view or aggregated into a column. */
  reveal(target: Focus, lane: number, always = false): void {
    const { fromPx, toPx } = this.range;
    const isInView = target.fromPx >= fromPx && Math.min(target.toPx, target.fromPx + 40) <= toPx;
    if (always || !isInView || this.frame.aggregated > 0) this.range = rangeAround(target, this.bounds);
    const { lanes } = this.diagram;
    const topPx = lanes.slice(0, lane).reduce((sum, { heightPx }) => sum + heightPx, 0);
    const visibleHeightPx = lanes.reduce((sum, { heightPx }) => sum + heightPx, 0) - this.frame.scrollMaxPx;
    const isVisible = topPx >= this.scrollPx && topPx + (lanes[lane]?.heightPx ?? 0) <= this.scrollPx + visibleHeightPx;
    if (!isVisible) this.scrollPx = Math.min(this.frame.scrollMaxPx, Math.max(0, topPx - visibleHeightPx / 2));
    this.scheduleRender();
  }

  scheduleRender(): void {
    if (this.isRenderScheduled) return;
    this.isRenderScheduled = true;
    requestAnimationFrame(() => {
      this.isRenderScheduled = false;
      this.frame = this.draw();
    });
  }

  /** Converts a screen x coordinate to unscaled diagram coordinates. */
  diagramXAt(clientX: number): number {
    return this.range.fromPx + this.fractionAt(clientX) * (this.range.toPx - this.range.fromPx);
  }

  fractionAt(clientX: number): number {
    const fraction = (clientX - this.figure.getBoundingClientRect().left) / this.unit - this.frame.leftPx;
    return Math.min(1, Math.max(0, fraction / this.frame.lengthPx));
  }

  /** Screen pixels per SVG pixel. The diagram scales with the page's font size. */
  get unit(): number {
    return Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16;
  }

  private draw(): RenderedLanes {
    const { figure, range, scrollPx, matches, selected, cursor, unit } = this;
    const heightMaxPx = Number.parseFloat(getComputedStyle(figure).maxHeight) / unit;
    const frame = this.render({
      range,
      scrollPx,
      matches,
      selected: selected?.shape,
      widthPx: figure.clientWidth / unit,
      heightMaxPx,
      ...(cursor === undefined ? {} : { cursor }),
    });
    figure.innerHTML = frame.svg;
    byId<HTMLOutputElement>('hints').value = hintsOf(frame);
    return frame;
  }
}

/** Hints about content that is currently hidden, and how to reveal it. */
function hintsOf({ aggregated, scrollMaxPx }: RenderedLanes): string {
  return [
    ...(aggregated > 0 ? [`${formatThousands(aggregated)} items are grouped into columns: zoom in to see them.`] : []),
    ...(scrollMaxPx > 0 ? ['There are more lanes: drag the diagram, or press ↑ and ↓.'] : []),
  ].join(' ');
}
