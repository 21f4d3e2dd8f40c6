/**
 * Searches the diagram's items, whether or not they are in view, and selects them via the search field, the keyboard, a
 * click on a shape, or a link to an operation.
 */
import { formatThousands } from '../../../kernel/format-time.ts';
import type { Annotated, Span } from '../lanes/lane-diagram.ts';
import { byId, type DiagramView, type Item } from './diagram-view.ts';

export function startSearch(view: DiagramView): void {
  const items = itemsOf(view);
  const searchIndex = new SearchIndex(items);
  const field = byId<HTMLInputElement>('find');
  const found = byId<HTMLOutputElement>('found');
  const detail = byId<HTMLOutputElement>('detail');
  let matches = items;
  const select = (item: Item): void => {
    view.selected = item;
    view.reveal(item, item.lane);
    detail.value = item.shape.hover?.() ?? '';
    detail.hidden = false;
    markRows(idOf(item.shape));
  };
  field.oninput = () => {
    const words = field.value.toLowerCase().split(/\s+/).filter(Boolean);
    matches = words.length === 0 ? items : searchIndex.matching(words);
    view.matches = new Set(words.length === 0 ? [] : matches.map(({ shape }) => shape));
    view.figure.classList.toggle('searching', view.matches.size > 0);
    const next = matches.length > 0 ? ', press Enter for the next match' : '';
    found.value =
      words.length === 0 ? '' : `${formatThousands(matches.length)} of ${formatThousands(items.length)}${next}`;
    view.scheduleRender();
  };
  const step = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || matches.length === 0) return;
    event.preventDefault();
    const next = neighbor(matches, view, event.shiftKey ? -1 : 1);
    if (next !== undefined) select(next);
  };
  field.addEventListener('keydown', step);
  view.figure.addEventListener('keydown', step);
  view.figure.addEventListener('click', ({ target, clientX }) => {
    if ((target as Element).closest('.ln-aggregate') !== null) {
      view.zoom(4, clientX);
      return;
    }
    const text = (target as Element).closest(':has(> title)')?.querySelector('title')?.textContent;
    const x = view.diagramXAt(clientX);
    const slack = 20 * (view.diagramXAt(clientX + 1) - x) + 1;
    const item = items.find(
      ({ fromPx, toPx, shape }) => fromPx <= x + slack && toPx >= x - slack && shape.hover?.() === text,
    );
    if (item !== undefined) select(item);
  });
  document.addEventListener('click', (event) => {
    const link = (event.target as Element).closest<HTMLAnchorElement>('a[href^="#op-"]');
    const item = link === null ? undefined : items.find(({ shape }) => idOf(shape) === link.hash.slice(1));
    if (item === undefined) return;
    event.preventDefault();
    view.figure.scrollIntoView({ block: 'nearest' });
    select(item);
  });
}

/** The searchable items in time order. If any spans have search fields, only those spans are searched. */
function itemsOf({ diagram: { spans, arrows, marks } }: DiagramView): readonly Item[] {
  const withFields = spans.filter(({ fields }) => fields !== undefined);
  const itemOfSpan = (shape: (typeof spans)[number]): Item => ({ shape, ...pick(shape), lane: shape.lane });
  if (withFields.length > 0) return withFields.map(itemOfSpan).sort((a, b) => a.fromPx - b.fromPx);
  const all = [
    ...spans.map(itemOfSpan),
    ...arrows.map((shape) => ({ shape, fromPx: shape.from.xPx, toPx: shape.to.xPx, lane: shape.from.lane })),
    ...marks.map((shape) => ({ shape, fromPx: shape.xPx, toPx: shape.xPx, lane: shape.lane })),
  ];
  return all.filter(({ shape }) => shape.hover !== undefined).sort((a, b) => a.fromPx - b.fromPx);
}

function pick({ fromPx, toPx }: { readonly fromPx: number; readonly toPx: number }) {
  return { fromPx, toPx };
}

/** The next or previous item, relative to the selection or else to the left edge of the view. */
function neighbor(items: readonly Item[], view: DiagramView, direction: 1 | -1): Item | undefined {
  const at = view.selected === undefined ? -1 : items.indexOf(view.selected);
  if (at !== -1) return items[(at + direction + items.length) % items.length];
  const fromPx = view.selected?.fromPx ?? view.diagramXAt(0);
  const after = items.findIndex((item) => item.fromPx >= fromPx);
  return direction === 1 ? (items[after] ?? items[0]) : (items[after - 1] ?? items.at(-1));
}

const BATCH_SIZE = 2000;

/** The lowercase search text of each item, built in idle time or on demand. */
class SearchIndex {
  private readonly items: readonly Item[];
  private readonly texts: string[] = [];

  constructor(items: readonly Item[]) {
    this.items = items;
    const buildBatch = (): void => {
      this.buildUpTo(this.texts.length + BATCH_SIZE);
      if (this.texts.length < items.length) requestIdleCallback(buildBatch);
    };
    requestIdleCallback(buildBatch);
  }

  matching(words: readonly string[]): readonly Item[] {
    this.buildUpTo(this.items.length);
    return this.items.filter((_, index) => words.every((word) => matchesWord(this.texts[index] ?? '', word)));
  }

  private buildUpTo(end: number): void {
    for (const { shape } of this.items.slice(this.texts.length, end)) {
      this.texts.push((shape.fields?.() ?? shape.hover?.() ?? '').toLowerCase());
    }
  }
}

/** With search fields, `value:7` and `7` match complete field values. Without fields, any substring matches. */
function matchesWord(text: string, word: string): boolean {
  return text.startsWith('|') ? text.includes(`|${word}|`) || text.includes(`:${word}|`) : text.includes(word);
}

function idOf(shape: Annotated | Span): string | undefined {
  return 'id' in shape ? shape.id : undefined;
}

/** Highlights the table rows that refer to the selected operation. */
function markRows(id: string | undefined): void {
  for (const each of document.querySelectorAll('.linked')) each.classList.remove('linked');
  if (id === undefined) return;
  for (const link of document.querySelectorAll(`a[href="#${id}"]`)) link.closest('tr, li')?.classList.add('linked');
}
