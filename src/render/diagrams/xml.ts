/** Builds SVG strings: elements with escaped attributes and text, and coordinates rounded to a tenth of a pixel. */
import { escapeXml } from '../../kernel/escape-xml.ts';

export type Attributes = Readonly<Record<string, string | number | undefined>>;

export interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** `children` must already be markup. */
export function element(name: string, attributes: Attributes, children = ''): string {
  const serialized = Object.entries(attributes)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => ` ${key}="${typeof value === 'number' ? px(value) : escapeXml(value ?? '')}"`)
    .join('');
  return children === '' ? `<${name}${serialized}/>` : `<${name}${serialized}>${children}</${name}>`;
}

export function textElement(text: string, attributes: Attributes): string {
  return element('text', attributes, escapeXml(text));
}

/** A native browser tooltip. */
export function hoverText(text: string): string {
  return `<title>${escapeXml(text)}</title>`;
}

/** A coordinate, with at most one decimal. */
export function px(value: number): string {
  const rounded = Math.round(value * 10) / 10;
  return String(rounded === 0 ? 0 : rounded);
}

/** An estimate of the rendered width, used for layout. */
export function textWidthPx(text: string, fontPx: number): number {
  return text.length * fontPx * 0.58;
}
