/** The size limits of an exported SVG, which must fit a document. */

export const SVG_WIDTH_MAX_PX = 1200;
export const SVG_BYTES_MAX = 200_000;

/** Renders at each level of detail in turn, until the result is small enough. The last level must always be. */
export function withinSizeLimit<Level>(levels: readonly Level[], render: (level: Level) => string): string {
  let svg = '';
  for (const level of levels) {
    svg = render(level);
    if (svg.length <= SVG_BYTES_MAX && new TextEncoder().encode(svg).length <= SVG_BYTES_MAX) break;
  }
  return svg;
}
