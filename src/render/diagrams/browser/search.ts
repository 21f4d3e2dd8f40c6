/**
 * Finds things in the picture, whether they are drawn or not, and goes from one to the next: by the search field, by keys
 * on the picture, by a click on a thing, and by links to an operation.
 */
import { grouped } from '../../../kernel/time-text.ts';
import type { Span, Told } from '../lanes/lane-picture.ts';
import { byId, type Item, type PictureView } from './picture-view.ts';

export function startSearch(view: PictureView): void {
  const items = itemsOf(view);
  const texts = new Texts(items);
  const field = byId<HTMLInputElement>('find');
  const found = byId<HTMLOutputElement>('found');
  const detail = byId<HTMLOutputElement>('detail');
  let matches = items;
  const choose = (item: Item): void => {
    view.chosen = item;
    view.reveal(item, item.lane);
    detail.value = item.told.hover?.() ?? '';
    detail.hidden = false;
    markRows(idOf(item.told));
  };
  field.oninput = () => {
    const words = field.value.toLowerCase().split(/\s+/).filter(Boolean);
    matches = words.length === 0 ? items : texts.matching(words);
    view.found = new Set(words.length === 0 ? [] : matches.map(({ told }) => told));
    view.figure.classList.toggle('searching', view.found.size > 0);
    const next = matches.length > 0 ? ', Enter shows the next' : '';
    found.value = words.length === 0 ? '' : `${grouped(matches.length)} of ${grouped(items.length)}${next}`;
    view.drawSoon();
  };
  const step = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || matches.length === 0) return;
    event.preventDefault();
    const next = neighbour(matches, view, event.shiftKey ? -1 : 1);
    if (next !== undefined) choose(next);
  };
  field.addEventListener('keydown', step);
  view.figure.addEventListener('keydown', step);
  view.figure.addEventListener('click', ({ target, clientX }) => {
    if ((target as Element).closest('.ln-crowd') !== null) {
      view.zoom(4, clientX);
      return;
    }
    const text = (target as Element).closest(':has(> title)')?.querySelector('title')?.textContent;
    const x = view.placeAt(clientX);
    const slack = 20 * (view.placeAt(clientX + 1) - x) + 1;
    const item = items.find(
      ({ fromPx, toPx, told }) => fromPx <= x + slack && toPx >= x - slack && told.hover?.() === text,
    );
    if (item !== undefined) choose(item);
  });
  document.addEventListener('click', (event) => {
    const link = (event.target as Element).closest<HTMLAnchorElement>('a[href^="#op-"]');
    const item = link === null ? undefined : items.find(({ told }) => idOf(told) === link.hash.slice(1));
    if (item === undefined) return;
    event.preventDefault();
    view.figure.scrollIntoView({ block: 'nearest' });
    choose(item);
  });
}

/** In the order of time. Where things have fields, only they are searched. */
function itemsOf({ picture: { spans, arrows, marks } }: PictureView): readonly Item[] {
  const withFields = spans.filter(({ fields }) => fields !== undefined);
  const itemOfSpan = (told: (typeof spans)[number]): Item => ({ told, ...pick(told), lane: told.lane });
  if (withFields.length > 0) return withFields.map(itemOfSpan).sort((a, b) => a.fromPx - b.fromPx);
  const all = [
    ...spans.map(itemOfSpan),
    ...arrows.map((told) => ({ told, fromPx: told.from.xPx, toPx: told.to.xPx, lane: told.from.lane })),
    ...marks.map((told) => ({ told, fromPx: told.xPx, toPx: told.xPx, lane: told.lane })),
  ];
  return all.filter(({ told }) => told.hover !== undefined).sort((a, b) => a.fromPx - b.fromPx);
}

function pick({ fromPx, toPx }: { readonly fromPx: number; readonly toPx: number }) {
  return { fromPx, toPx };
}

/** After the chosen one, or else after the left edge of the view. */
function neighbour(items: readonly Item[], view: PictureView, direction: 1 | -1): Item | undefined {
  const at = view.chosen === undefined ? -1 : items.indexOf(view.chosen);
  if (at !== -1) return items[(at + direction + items.length) % items.length];
  const fromPx = view.chosen?.fromPx ?? view.placeAt(0);
  const after = items.findIndex((item) => item.fromPx >= fromPx);
  return direction === 1 ? (items[after] ?? items[0]) : (items[after - 1] ?? items.at(-1));
}

const SLICE = 2000;

/** What things say, in lower case: written while the browser has nothing else to do, or when it is needed. */
class Texts {
  private readonly items: readonly Item[];
  private readonly texts: string[] = [];

  constructor(items: readonly Item[]) {
    this.items = items;
    const write = (): void => {
      this.write(this.texts.length + SLICE);
      if (this.texts.length < items.length) requestIdleCallback(write);
    };
    requestIdleCallback(write);
  }

  matching(words: readonly string[]): readonly Item[] {
    this.write(this.items.length);
    return this.items.filter((_, index) => words.every((word) => fits(this.texts[index] ?? '', word)));
  }

  private write(end: number): void {
    for (const { told } of this.items.slice(this.texts.length, end)) {
      this.texts.push((told.fields?.() ?? told.hover?.() ?? '').toLowerCase());
    }
  }
}

/** `value:7` and `7` are whole values of a field; where there are no fields, a word is a part of the text. */
function fits(text: string, word: string): boolean {
  return text.startsWith('|') ? text.includes(`|${word}|`) || text.includes(`:${word}|`) : text.includes(word);
}

function idOf(told: Told | Span): string | undefined {
  return 'id' in told ? told.id : undefined;
}

/** Rows of the tables below that speak of the chosen operation. */
function markRows(id: string | undefined): void {
  for (const each of document.querySelectorAll('.linked')) each.classList.remove('linked');
  if (id === undefined) return;
  for (const link of document.querySelectorAll(`a[href="#${id}"]`)) link.closest('tr, li')?.classList.add('linked');
}
