/**
 * Lane styles for light and dark themes. Class names are prefixed because the style sheet applies to the whole page
 * that embeds the diagram. A static diagram embeds only the rules that it uses.
 */
const LIGHT =
  '--background:#fff;--frame:#d0d7de;--foreground:#1f2328;--muted:#59636e;--stripe:#f6f8fa;--plain:#eaeef2;--plain-line:#c4ccd4;--strong:#d3ebff;' +
  '--strong-line:#0969da;--strong-foreground:#0a3069;--alarm:#cf222e;--alarm-foreground:#a40e26;--order:#1a7f37;--request:#0550ae';
const DARK =
  '--background:#0d1117;--frame:#30363d;--foreground:#e6edf3;--muted:#9198a1;--stripe:#131922;--plain:#21262d;--plain-line:#3d444d;--strong:#10305c;' +
  '--strong-line:#58a6ff;--strong-foreground:#d3ebff;--alarm:#da3633;--alarm-foreground:#ff7b72;--order:#3fb950;--request:#79c0ff';
const HALO = 'paint-order:stroke;stroke:var(--background);stroke-width:3px;stroke-linejoin:round';

const RULES = [
  `.ln-root{${LIGHT};background:var(--background);font:11px system-ui,-apple-system,"Segoe UI",Helvetica,Arial,"DejaVu Sans",sans-serif}`,
  `@media (prefers-color-scheme:dark){.ln-root{${DARK}}}`,
  '.ln-root text{fill:var(--foreground)}',
  '.ln-background{fill:var(--background)}',
  '.ln-stripe{fill:var(--stripe)}',
  '.ln-root .ln-title{font-size:16px;font-weight:600}',
  '.ln-root .ln-plain-line{font-size:13px}',
  '.ln-root .ln-alarm-line{font-size:13px;font-weight:600;fill:var(--alarm-foreground)}',
  '.ln-root .ln-muted{fill:var(--muted)}',
  '.ln-root .ln-name{font-size:13px;font-weight:600}',
  '.ln-root .ln-foot{font:12px ui-monospace,"DejaVu Sans Mono",monospace}',
  '.ln-tick{stroke:var(--frame);stroke-dasharray:2 4}',
  '.ln-band rect{fill-opacity:.4}',
  '.ln-leader rect{fill-opacity:.9}',
  '.ln-root .ln-leader text{fill:#1f2328}',
  '.ln-fault rect{fill-opacity:.13;stroke-opacity:.7}',
  '.ln-downtime rect{fill-opacity:.2}',
  '.ln-downtime .ln-background{fill-opacity:1}',
  '.ln-downtime text{font-weight:600}',
  `.ln-fault-label{font-weight:600;pointer-events:none;${HALO}}`,
  '.ln-caption rect{fill:transparent}',
  '.ln-root .ln-span text.ln-lines{font-size:11px;font-weight:400}',
  // The first fill is for browsers without context-stroke.
  '.ln-arrowhead{fill:#6e7781;fill:context-stroke}',
  '.ln-plain rect{fill:var(--plain);stroke:var(--plain-line)}',
  '.ln-root .ln-plain text{font-size:12px;fill:var(--muted)}',
  '.ln-strong rect{fill:var(--strong);stroke:var(--strong-line);stroke-width:1.5}',
  '.ln-root .ln-strong text{font-size:12px;font-weight:600;fill:var(--strong-foreground)}',
  '.ln-alarm rect{fill:var(--alarm);stroke:var(--alarm)}',
  '.ln-root .ln-alarm text{font-size:12px;font-weight:600;fill:#fff}',
  '.ln-state rect{fill:var(--order);fill-opacity:.14;stroke:var(--order);stroke-opacity:.5}',
  '.ln-state text{font-weight:600}',
  '.ln-coverage rect{fill:var(--plain-line)}',
  '.ln-aggregate{fill:var(--muted);fill-opacity:.7}',
  '.ln-cursor{fill:var(--strong-line);fill-opacity:.13;pointer-events:none}',
  '.ln-uncertainty rect{fill:var(--alarm);opacity:.35}',
  '.ln-failed text{text-decoration:line-through}',
  '.ln-root .ln-cell .ln-entry{fill-opacity:.55;stroke:var(--foreground);stroke-width:1.2}',
  '.ln-root .ln-cell .ln-background{fill-opacity:1}',
  '.ln-root .ln-cell text{fill:var(--foreground);font-weight:600}',
  '.ln-root .ln-uncommitted .ln-entry{fill-opacity:.2;stroke-width:1;stroke-dasharray:2 2}',
  '.ln-root .ln-lost-entry .ln-entry{stroke:var(--alarm);stroke-width:2.5}',
  '.ln-other-key{opacity:.5}',
  '.ln-open rect{stroke-dasharray:1 3}',
  '.ln-open line{stroke:var(--muted);stroke-dasharray:1 4}',
  '.ln-message,.ln-duplicate{stroke:var(--muted);fill:none}',
  '.ln-duplicate{stroke-dasharray:5 3}',
  '.ln-lost,.ln-cross{stroke:var(--alarm-foreground);fill:none}',
  '.ln-cross{stroke-width:1.6}',
  '.ln-link{stroke:var(--order);opacity:.25}',
  '.ln-reason{stroke:var(--alarm-foreground);stroke-width:2;fill:none}',
  `.ln-root .ln-arrow-label{fill:var(--muted);${HALO}}`,
  `.ln-root .ln-reason-label{font-size:12px;font-weight:700;fill:var(--alarm-foreground);${HALO}}`,
  '.ln-dot,.ln-small,.ln-effect{fill:var(--foreground);stroke:var(--background)}',
  '.ln-small{stroke:none}',
  '.ln-effect{fill:var(--order)}',
  '.ln-number{fill:var(--alarm);stroke:var(--alarm)}',
  '.ln-root .ln-number text{font-weight:700;fill:#fff;stroke:none}',
  '.ln-number path{fill:none;stroke-width:1.5}',
  '.ln-request{fill:var(--background);stroke:var(--request)}',
  '.ln-response{fill:var(--request);stroke:var(--request)}',
  '.ln-redirect{fill:var(--plain-line)}',
  '.ln-rejection{fill:var(--background);stroke:var(--alarm-foreground)}',
  '.ln-timer{stroke:var(--foreground);stroke-width:1.4}',
  '.ln-ring{fill:none;stroke:var(--alarm);stroke-width:2.5}',
  '.ln-moment{stroke:var(--alarm);stroke-width:2}',
  `.ln-root .ln-moment-label{font-weight:600;fill:var(--alarm-foreground);${HALO}}`,
  '.ln-end{stroke:var(--alarm);stroke-width:1.5;stroke-dasharray:4 3}',
  '.ln-outage{fill:var(--alarm);fill-opacity:.16;stroke:var(--alarm);stroke-width:1.5}',
  '.ln-outage-edge{fill:none;stroke:var(--alarm);stroke-width:1.5}',
  '.ln-root .ln-outage-label{font-size:13px;font-weight:600;fill:var(--alarm-foreground)}',
  '.ln-rate{fill:var(--strong-line);fill-opacity:.7}',
  '.ln-trouble{fill:#d55e00}',
  '.ln-curve{fill:none;stroke:var(--strong-line);stroke-width:1.5;stroke-linejoin:round}',
  `.ln-root .ln-plot-caption{font-size:12px;${HALO}}`,
  '.ln-later{fill:var(--background);opacity:.6;pointer-events:none}',
  '.ln-span:hover rect,.ln-span:target rect,.ln-found rect{stroke:var(--foreground);stroke-width:2}',
  '.ln-root .ln-found:not(.ln-span),.ln-root .ln-selected:not(.ln-span){stroke:var(--strong-line);stroke-width:3}',
  '.ln-selected rect{stroke:var(--foreground);stroke-width:4}',
  '.ln-root .ln-aggregate.ln-found{fill:var(--strong-line);fill-opacity:1;stroke:none}',
  '.ln-message:hover,.ln-duplicate:hover,.ln-lost:hover{stroke:var(--strong-line);stroke-width:2.5}',
];

/** All rules, for pages that render in the browser. */
export const LANES_STYLE = RULES.join('\n');

export function styleOf(markup: string): string {
  const isUsed = (rule: string): boolean => {
    const names = (rule.slice(0, rule.indexOf('{')).match(/ln-[a-z-]+/g) ?? []).filter((name) => name !== 'ln-root');
    return names.length === 0 || names.some((name) => markup.includes(name));
  };
  return RULES.filter(isUsed).join('\n');
}
