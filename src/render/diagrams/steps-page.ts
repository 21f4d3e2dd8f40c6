/**
 * A page for a counterexample: the diagram, and the state after the step selected by keyboard or click. Without
 * JavaScript, all states are listed in order.
 */

import { escapeXml } from '../../kernel/escape-xml.ts';
import { oneLine } from './describe-event.ts';
import { renderHtmlPage } from './page/html-page.ts';
import { FIGURE_STYLE, lanesFigure } from './page/lanes-figure.ts';
import { LANES_SCRIPT } from './page/page-script.generated.ts';
import { type DiagramSteps, STEPS_MAX, stepLanes } from './step-lanes.ts';

const TEXT_LENGTH_MAX = 2000;

export function renderStepsPage(counterexample: DiagramSteps): string {
  const { title, violation, steps } = counterexample;
  const visible = steps.slice(0, STEPS_MAX);
  const body = [
    `<h1>${escapeXml(oneLine(title))}</h1>`,
    `<p class="violation-summary">${escapeXml(oneLine(violation, TEXT_LENGTH_MAX))}</p>`,
    lanesFigure({
      scene: { kind: 'steps', data: counterexample },
      staticDiagram: stepLanes(counterexample),
      label: 'Steps',
    }),
    ...visible.map((_, index) => stateAfter(counterexample, index)),
  ];
  return renderHtmlPage({ title, style: STYLE, body, scripts: [LANES_SCRIPT] });
}

const STYLE = [
  FIGURE_STYLE,
  '.violation-summary{font-size:1rem;max-width:75em;border-left:4px solid var(--alarm);padding:2px 0 2px 12px}',
  'mark{background:var(--mark);color:inherit;border-radius:3px;padding:0 3px}',
  '.step td{overflow-wrap:anywhere}',
  '.step th{white-space:nowrap}',
].join('\n');

/** Highlights the values that the step changed. */
function stateAfter({ lanes, steps, backTo }: DiagramSteps, index: number): string {
  const rows = lanes.map(({ name, states }) => {
    const before = states[index - 1];
    const values = (states[index] ?? []).map((value) => {
      const text = escapeXml(oneLine(value, TEXT_LENGTH_MAX));
      return before === undefined || before.includes(value) ? text : `<mark>${text}</mark>`;
    });
    return `<tr><th>${escapeXml(oneLine(name))}</th><td>${values.join(', ')}</td></tr>`;
  });
  const loopNote =
    index === steps.length - 1 && backTo !== undefined ? ` Then the behavior loops back to step ${backTo}.` : '';
  const heading = `${index}. ${oneLine(steps[index]?.text ?? '', TEXT_LENGTH_MAX)}${loopNote}`;
  return `<section class="step" data-selection="this step"><h2>${escapeXml(heading)}</h2>\n<div class="wide"><table>\n${rows.join('\n')}\n</table></div></section>`;
}
