/**
 * A page around the steps of a counterexample: the picture, and the state after the step that the reader chooses, by
 * keyboard or by a click. Without the script all states stand there, one after the other.
 */
import { oneLine } from './event-words.ts';
import { renderHtmlPage } from './page/html-page.ts';
import { FIGURE_STYLE, lanesFigure } from './page/lanes-figure.ts';
import { LANES_SCRIPT } from './page/page-script.generated.ts';
import { type DrawnSteps, STEPS_MAX, stepLanes } from './step-lanes.ts';
import { escapeXml } from './xml.ts';

const TEXT_LENGTH_MAX = 2000;

export function renderStepsPage(drawn: DrawnSteps): string {
  const { title, breach, steps } = drawn;
  const shown = steps.slice(0, STEPS_MAX);
  const body = [
    `<h1>${escapeXml(oneLine(title))}</h1>`,
    `<p class="breach">${escapeXml(oneLine(breach, TEXT_LENGTH_MAX))}</p>`,
    lanesFigure({ scene: { kind: 'steps', drawn }, still: stepLanes(drawn), label: 'Steps' }),
    ...shown.map((_, index) => stateAfter(drawn, index)),
  ];
  return renderHtmlPage({ title, style: STYLE, body, scripts: [LANES_SCRIPT] });
}

const STYLE = [
  FIGURE_STYLE,
  '.breach{font-size:1rem;max-width:75em;border-left:4px solid var(--alarm);padding:2px 0 2px 12px}',
  'mark{background:var(--mark);color:inherit;border-radius:3px;padding:0 3px}',
  '.step td{overflow-wrap:anywhere}',
  '.step th{white-space:nowrap}',
].join('\n');

/** What the step changed is marked. */
function stateAfter({ lanes, steps, backTo }: DrawnSteps, index: number): string {
  const rows = lanes.map(({ name, states }) => {
    const before = states[index - 1];
    const values = (states[index] ?? []).map((value) => {
      const text = escapeXml(oneLine(value, TEXT_LENGTH_MAX));
      return before === undefined || before.includes(value) ? text : `<mark>${text}</mark>`;
    });
    return `<tr><th>${escapeXml(oneLine(name))}</th><td>${values.join(', ')}</td></tr>`;
  });
  const then = index === steps.length - 1 && backTo !== undefined ? ` Then it goes on with step ${backTo}.` : '';
  const heading = `${index}. ${oneLine(steps[index]?.text ?? '', TEXT_LENGTH_MAX)}${then}`;
  return `<section class="step" data-selection="this step"><h2>${escapeXml(heading)}</h2>\n<div class="wide"><table>\n${rows.join('\n')}\n</table></div></section>`;
}
