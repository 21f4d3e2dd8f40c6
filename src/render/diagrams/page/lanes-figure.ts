/**
 * The markup of an interactive lane diagram: the toolbar, the data that the page script renders, and a static diagram
 * of the most relevant part for readers without JavaScript.
 */

import { escapeXml } from '../../../kernel/escape-xml.ts';
import { exportLanes } from '../lanes/export-lanes.ts';
import type { LaneDiagram } from '../lanes/lane-diagram.ts';
import { LANES_STYLE } from '../lanes/style-sheet.ts';
import { packScene, type Scene, withoutCaptions } from './scene.ts';

const ZOOM_BUTTONS =
  '<button type="button" id="zoom-in">Zoom in</button> <button type="button" id="zoom-out">Zoom out</button> ' +
  '<button type="button" id="whole">Show all</button>';
const STEP_BUTTONS =
  '<button type="button" id="back">Back</button> <button type="button" id="forward">Forward</button> ' +
  '<output id="position"></output>';

export interface LanesFigure {
  readonly scene: Scene;
  readonly staticDiagram: LaneDiagram;
  readonly label: string;
  /** An example query, shown as the search placeholder. */
  readonly searchFor?: string;
  /** The content of the detail pane before anything is selected. */
  readonly detail?: string;
}

export function lanesFigure({ scene, staticDiagram, label, searchFor = '', detail = '' }: LanesFigure): string {
  const { diagram, extent } = withoutCaptions(staticDiagram);
  const find =
    `<label>Find <input type="search" id="find" placeholder="${escapeXml(searchFor)}" autocomplete="off" spellcheck="false"/></label> ` +
    '<output id="found" for="find"></output>';
  const isSteps = scene.kind === 'steps';
  return [
    `<div class="tools" hidden="">${isSteps ? STEP_BUTTONS : ''}${ZOOM_BUTTONS}${isSteps ? '' : find}</div>`,
    `<figure id="diagram" tabindex="0" aria-label="${escapeXml(label)}">${exportLanes(diagram).trimEnd()}</figure>`,
    `<p class="extent"><span id="extent">${escapeXml(extent)}</span> <output id="hints"></output></p>`,
    isSteps
      ? ''
      : `<output id="detail" data-selection="this selection"${detail === '' ? ' hidden=""' : ''}>${escapeXml(detail)}</output>`,
    `<script type="application/json" id="scene">${packScene(scene)}</script>`,
  ].join('\n');
}

export const FIGURE_STYLE = [
  LANES_STYLE,
  'figure{margin:8px 0;overflow:auto;max-height:72vh}',
  'figure.zooms{overflow:hidden;cursor:grab;touch-action:pan-y}',
  'figure.zooms:active{cursor:grabbing}',
  'figure.zooms>svg{display:block;width:100%;height:auto}',
  'figure.zooms text{cursor:text}',
  'svg.panel{margin:4px 8px 4px 0;vertical-align:top;background:none}',
  '.extent{margin:4px 0 12px;opacity:.8}',
  '#find{width:17em;max-width:100%}',
  '#detail:not([hidden]){display:block;white-space:pre-line;overflow-wrap:anywhere;margin:0 0 16px}',
  'tr.linked,li.linked{background:var(--mark)}',
  '.searching svg>svg .ln-span:not(.ln-found,.ln-selected,.ln-alarm),.searching svg>svg .ln-effect{opacity:.25}',
].join('\n');
