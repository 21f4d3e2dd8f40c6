/**
 * The browser entry point for all pages with lanes. Builds the diagram from the page's embedded data, and handles pan
 * and zoom by wheel, pointer, keyboard and buttons. `npm run codegen` bundles it into one script.
 */
import { diagramOf, unpackScene, withoutCaptions } from '../page/scene.ts';
import { byId, DiagramView } from './diagram-view.ts';
import { startSearch } from './search.ts';
import { startSteps } from './steps.ts';

const scene = unpackScene(byId('scene').textContent ?? '');
const { diagram, extent } = withoutCaptions(diagramOf(scene));
byId('extent').textContent = extent;
for (const tools of document.querySelectorAll<HTMLElement>('.tools')) tools.hidden = false;
const view = new DiagramView(diagram, byId('diagram'));
if (scene.kind === 'steps') startSteps(view);
// Building the search index sorts every item, so defer it until the browser is idle.
else requestIdleCallback(() => startSearch(view), { timeout: 300 });

const { figure } = view;
const ROW_PX = 40;
const keys: Readonly<Record<string, () => void>> = {
  '+': () => view.zoom(1.5),
  '=': () => view.zoom(1.5),
  '-': () => view.zoom(1 / 1.5),
  0: () => view.showAll(),
  ArrowLeft: () => view.move(-0.125),
  ArrowRight: () => view.move(0.125),
  ArrowUp: () => view.move(0, -ROW_PX),
  ArrowDown: () => view.move(0, ROW_PX),
};
figure.addEventListener('keydown', (event) => {
  const key = keys[event.key];
  if (event.ctrlKey || event.metaKey || event.altKey || key === undefined) return;
  event.preventDefault();
  key();
});
byId('zoom-in').onclick = () => view.zoom(2);
byId('zoom-out').onclick = () => view.zoom(0.5);
byId('whole').onclick = () => view.showAll();

const fractionOf = (px: number): number => px / view.unit / view.frame.lengthPx;
const zoomOrMove = (event: WheelEvent): void => {
  event.preventDefault();
  if (Math.abs(event.deltaX) > Math.abs(event.deltaY)) view.move(fractionOf(event.deltaX));
  else view.zoom(Math.exp(-event.deltaY / 400), event.clientX);
};
figure.addEventListener('wheel', zoomOrMove, { passive: false });

// Dragging selects text if it starts on text, and pans otherwise. A movement of up to this distance still counts as a
// click.
const CLICK_PX = 3;
let draggedPx: number | undefined;
figure.addEventListener('pointerdown', ({ button, target }) => {
  draggedPx = button === 0 && (target as Element).closest('text') === null ? 0 : undefined;
});
figure.addEventListener('mousedown', (event) => {
  if (draggedPx === undefined) return;
  event.preventDefault();
  figure.focus({ preventScroll: true });
});
addEventListener('pointermove', ({ buttons, movementX, movementY }) => {
  if (draggedPx === undefined || buttons !== 1) return;
  draggedPx += Math.abs(movementX) + Math.abs(movementY);
  if (draggedPx > CLICK_PX) view.move(-fractionOf(movementX), -movementY / view.unit);
});
const endDrag = (event: MouseEvent): void => {
  if ((draggedPx ?? 0) > CLICK_PX) event.stopPropagation();
};
figure.addEventListener('click', endDrag, true);
