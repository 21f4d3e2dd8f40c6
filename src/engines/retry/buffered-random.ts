/**
 * Buffered uniform and standard normal samples for simulations. Generating words in batches is three times faster than
 * one at a time.
 *
 * Normal samples use the ziggurat method, which almost always needs a single word: the area under the density is
 * divided into layers of equal area, each lying almost entirely under the curve. G. Marsaglia, W. W. Tsang, "The
 * Ziggurat Method for Generating Random Variables", Journal of Statistical Software 5(8), 2000, 10.18637/jss.v005.i08.
 * The layer and the offset within it come from separate bits, as J. A. Doornik (2005) showed to be necessary. Offsets
 * are multiples of 2^-23 of a layer's width.
 */
import type { Prng } from '../../kernel/prng.ts';

const LAYERS = 256;
const LAYER_BITS = 8;
/** The start of the tail, which belongs to the bottom layer, and the area of each layer. Both are from the paper. */
const TAIL = 3.6541528853610088;
const AREA = 4.92867323399e-3;

/** Half-width of each layer, from the bottom. The last entry is the peak, of width 0. */
const WIDTHS = layerWidths();
const HEIGHTS = WIDTHS.map(density);
const OFFSET_SCALES = WIDTHS.map((width) => width / 2 ** (31 - LAYER_BITS));
/** Offsets below this limit are under the curve at any height. */
const ACCEPT_LIMITS = OFFSET_SCALES.map((scale, layer) => (WIDTHS[layer + 1] as number) / scale);

const BATCH_SIZE = 256;

export class BufferedRandom {
  private readonly rng: Prng;
  private readonly words = new Uint32Array(BATCH_SIZE);
  private readonly signedWords = new Int32Array(this.words.buffer);
  private readonly uniform = new Float64Array(BATCH_SIZE);
  private readonly normal = new Float64Array(BATCH_SIZE);
  private uniformTaken = BATCH_SIZE;
  private normalTaken = BATCH_SIZE;

  constructor(rng: Prng) {
    this.rng = rng;
  }

  /** In [0, 1), with 32 random bits. */
  nextFloat(): number {
    if (this.uniformTaken === BATCH_SIZE) this.refillUniform();
    return this.uniform[this.uniformTaken++] as number;
  }

  nextNormal(): number {
    if (this.normalTaken === BATCH_SIZE) this.refillNormal();
    return this.normal[this.normalTaken++] as number;
  }

  private refillUniform(): void {
    const { words, uniform } = this;
    this.rng.fillUint32(words);
    for (let index = 0; index < BATCH_SIZE; index++) uniform[index] = (words[index] as number) / 0x100000000;
    this.uniformTaken = 0;
  }

  private refillNormal(): void {
    const { words, signedWords, normal, rng } = this;
    rng.fillUint32(words);
    for (let index = 0; index < BATCH_SIZE; index++) {
      const bits = signedWords[index] as number;
      const layer = bits & (LAYERS - 1);
      const offset = bits >> LAYER_BITS;
      const value = offset * (OFFSET_SCALES[layer] as number);
      normal[index] = Math.abs(offset) < (ACCEPT_LIMITS[layer] as number) ? value : sampleAtEdge(layer, value, rng);
    }
    this.normalTaken = 0;
  }
}

/** Slow path: rejection sampling for a value that may lie above the curve. */
function sampleAtEdge(firstLayer: number, firstValue: number, rng: Prng): number {
  let layer = firstLayer;
  let value = firstValue;
  while (Math.abs(value) >= (WIDTHS[layer + 1] as number)) {
    if (layer === 0) return Math.sign(value) * sampleTail(rng);
    const low = HEIGHTS[layer] as number;
    const high = HEIGHTS[layer + 1] as number;
    if (low + (high - low) * rng.nextFloat() < density(value)) return value;
    const bits = rng.nextUint32();
    layer = bits & (LAYERS - 1);
    value = (bits >> LAYER_BITS) * (OFFSET_SCALES[layer] as number);
  }
  return value;
}

/** G. Marsaglia, "Generating a Variable from the Tail of the Normal Distribution", Technometrics 6(1), 1964. */
function sampleTail(rng: Prng): number {
  for (;;) {
    const beyond = -Math.log(1 - rng.nextFloat()) / TAIL;
    if (-2 * Math.log(1 - rng.nextFloat()) > beyond * beyond) return TAIL + beyond;
  }
}

function layerWidths(): Float64Array {
  const widths = new Float64Array(LAYERS + 1);
  widths[0] = AREA / density(TAIL);
  widths[1] = TAIL;
  for (let layer = 2; layer < LAYERS; layer++) {
    const below = widths[layer - 1] as number;
    widths[layer] = Math.sqrt(-2 * Math.log(density(below) + AREA / below));
  }
  return widths;
}

function density(value: number): number {
  return Math.exp((-value * value) / 2);
}
