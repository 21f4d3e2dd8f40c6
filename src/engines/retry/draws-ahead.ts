/**
 * Uniform and standard normal values for simulations that draw many: a loop over many words takes a third of the time
 * that they take one by one.
 *
 * A normal value takes one word nearly always: the area below the bell is cut into layers of the same size, and a layer
 * lies almost wholly below it. G. Marsaglia, W. W. Tsang, "The Ziggurat Method for Generating Random Variables",
 * Journal of Statistical Software 5(8), 2000, 10.18637/jss.v005.i08. The layer and the place in it come from different
 * bits, which J. A. Doornik (2005) showed to be needed. Places are multiples of 2^-23 of a layer's width.
 */
import type { Prng } from '../../kernel/prng.ts';

const LAYERS = 256;
const LAYER_BITS = 8;
/**
 * From here on there is the tail, which belongs to the lowest layer; and the area of each layer: both from the paper.
 */
const TAIL = 3.6541528853610088;
const AREA = 4.92867323399e-3;

/** Half the width of each layer, from the lowest; the last is the top of the bell, which has none. */
const WIDTHS = layerWidths();
const HEIGHTS = WIDTHS.map(bell);
const PLACE_SCALES = WIDTHS.map((width) => width / 2 ** (31 - LAYER_BITS));
/** Places below this lie below the bell, whatever the height. */
const PLACES_INSIDE = PLACE_SCALES.map((scale, layer) => (WIDTHS[layer + 1] as number) / scale);

/** Values that are drawn at once. */
const AHEAD = 256;

export class DrawsAhead {
  private readonly prng: Prng;
  private readonly words = new Uint32Array(AHEAD);
  private readonly signedWords = new Int32Array(this.words.buffer);
  private readonly uniform = new Float64Array(AHEAD);
  private readonly normal = new Float64Array(AHEAD);
  private uniformTaken = AHEAD;
  private normalTaken = AHEAD;

  constructor(prng: Prng) {
    this.prng = prng;
  }

  /** In [0, 1), with 32 random bits. */
  nextFloat(): number {
    if (this.uniformTaken === AHEAD) this.refillUniform();
    return this.uniform[this.uniformTaken++] as number;
  }

  nextNormal(): number {
    if (this.normalTaken === AHEAD) this.refillNormal();
    return this.normal[this.normalTaken++] as number;
  }

  private refillUniform(): void {
    const { words, uniform } = this;
    this.prng.fillUint32(words);
    for (let index = 0; index < AHEAD; index++) uniform[index] = (words[index] as number) / 0x100000000;
    this.uniformTaken = 0;
  }

  private refillNormal(): void {
    const { words, signedWords, normal, prng } = this;
    prng.fillUint32(words);
    for (let index = 0; index < AHEAD; index++) {
      const bits = signedWords[index] as number;
      const layer = bits & (LAYERS - 1);
      const place = bits >> LAYER_BITS;
      const value = place * (PLACE_SCALES[layer] as number);
      normal[index] = Math.abs(place) < (PLACES_INSIDE[layer] as number) ? value : drawAtEdge(layer, value, prng);
    }
    this.normalTaken = 0;
  }
}

/** A value that may be above the bell, and then gives way to others. */
function drawAtEdge(firstLayer: number, firstValue: number, prng: Prng): number {
  let layer = firstLayer;
  let value = firstValue;
  while (Math.abs(value) >= (WIDTHS[layer + 1] as number)) {
    if (layer === 0) return Math.sign(value) * drawTail(prng);
    const low = HEIGHTS[layer] as number;
    const high = HEIGHTS[layer + 1] as number;
    if (low + (high - low) * prng.nextFloat() < bell(value)) return value;
    const bits = prng.nextUint32();
    layer = bits & (LAYERS - 1);
    value = (bits >> LAYER_BITS) * (PLACE_SCALES[layer] as number);
  }
  return value;
}

/** G. Marsaglia, "Generating a Variable from the Tail of the Normal Distribution", Technometrics 6(1), 1964. */
function drawTail(prng: Prng): number {
  for (;;) {
    const beyond = -Math.log(1 - prng.nextFloat()) / TAIL;
    if (-2 * Math.log(1 - prng.nextFloat()) > beyond * beyond) return TAIL + beyond;
  }
}

function layerWidths(): Float64Array {
  const widths = new Float64Array(LAYERS + 1);
  widths[0] = AREA / bell(TAIL);
  widths[1] = TAIL;
  for (let layer = 2; layer < LAYERS; layer++) {
    const below = widths[layer - 1] as number;
    widths[layer] = Math.sqrt(-2 * Math.log(bell(below) + AREA / below));
  }
  return widths;
}

function bell(value: number): number {
  return Math.exp((-value * value) / 2);
}
