/**
 * A picture of lanes on a page: its tools, what the page's script draws it from, and for readers without a script a still
 * one of what matters most.
 */
import type { LanePicture } from '../lanes/lane-picture.ts';
import { renderLanes } from '../lanes/render-lanes.ts';
import { LANES_STYLE } from '../lanes/style-sheet.ts';
import { escapeXml } from '../xml.ts';
import { besideTexts, packScene, type Scene } from './scene.ts';

const ZOOM_BUTTONS =
  '<button type="button" id="zoom-in">Zoom in</button> <button type="button" id="zoom-out">Zoom out</button> ' +
  '<button type="button" id="whole">Show all</button>';
const STEP_BUTTONS =
  '<button type="button" id="back">Back</button> <button type="button" id="forward">Forward</button> ' +
  '<output id="place"></output>';

export interface LanesFigure {
  readonly scene: Scene;
  readonly still: LanePicture;
  readonly label: string;
  /** Fields that a search knows, for example. */
  readonly searchFor?: string;
  /** What is said of the picture before somebody chooses something in it. */
  readonly detail?: string;
}

/** Markup. */
export function lanesFigure({ scene, still, label, searchFor = '', detail = '' }: LanesFigure): string {
  const { picture, extent } = besideTexts(still);
  const find =
    `<label>Find <input type="search" id="find" placeholder="${escapeXml(searchFor)}" autocomplete="off" spellcheck="false"/></label> ` +
    '<output id="found" for="find"></output>';
  const isSteps = scene.kind === 'steps';
  return [
    `<div class="tools" hidden="">${isSteps ? STEP_BUTTONS : ''}${ZOOM_BUTTONS}${isSteps ? '' : find}</div>`,
    `<figure id="diagram" tabindex="0" aria-label="${escapeXml(label)}">${renderLanes(picture).svg.trimEnd()}</figure>`,
    `<p class="extent"><span id="extent">${escapeXml(extent)}</span> <output id="hints"></output></p>`,
    isSteps
      ? ''
      : `<output id="detail" data-selection="this place"${detail === '' ? ' hidden=""' : ''}>${escapeXml(detail)}</output>`,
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
  '.extent{margin:4px 0 12px;opacity:.8}',
  '#find{width:17em;max-width:100%}',
  '#detail:not([hidden]){display:block;white-space:pre-line;overflow-wrap:anywhere;margin:0 0 16px}',
  'tr.linked,li.linked{background:var(--mark)}',
  '.searching svg>svg .ln-span:not(.ln-found,.ln-chosen,.ln-alarm),.searching svg>svg .ln-effect{opacity:.25}',
].join('\n');
