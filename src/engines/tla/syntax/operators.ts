/**
 * The spelling and precedence of TLA+ operators, following Specifying Systems, section 15.2.1, and TLC's parser where
 * it differs. Each operator has a precedence range. Of two operators that share an operand, the one with the higher
 * range binds it. Overlapping ranges are an error, unless both are the same associative operator.
 */

export interface Operator {
  /** The canonical spelling, used in the syntax tree. */
  readonly name: string;
  readonly low: number;
  readonly high: number;
  readonly associative: boolean;
}

type Row = readonly [low: number, high: number, associative: boolean, names: string];

const INFIX_ROWS: readonly Row[] = [
  [1, 1, false, '=>'],
  [2, 2, false, '-+-> <=> ~>'],
  [3, 3, true, '/\\ \\/'],
  [5, 5, false, '# = < > <= >= \\in \\notin \\subseteq := ::= -| |- =| |='],
  [5, 5, false, '\\approx \\asymp \\cong \\doteq \\gg \\ll \\prec \\preceq \\propto \\sim \\simeq \\succ \\succeq'],
  [5, 5, false, '\\sqsubset \\sqsubseteq \\sqsupset \\sqsupseteq \\subset \\supset \\supseteq'],
  [5, 14, true, '\\cdot'],
  [6, 6, true, '@@'],
  [7, 7, false, ':> <:'],
  [8, 8, false, '\\'],
  [8, 8, true, '\\cap \\cup'],
  [9, 9, false, '.. ...'],
  [9, 13, true, '## $ $$ ? ?? \\sqcap \\sqcup \\uplus'],
  [9, 13, false, '!!'],
  [9, 14, false, '\\wr'],
  [10, 10, true, '+ ++ \\oplus'],
  [10, 11, true, '% %%'],
  [10, 11, true, '| ||'],
  // Not associative, but A \X B \X C is one product of three sets.
  [10, 13, true, '\\X'],
  [11, 11, true, '- -- \\ominus'],
  [13, 13, true, '& && * ** \\odot \\otimes \\bigcirc \\bullet \\o \\star'],
  [13, 13, false, '/ // \\div \\oslash'],
  [14, 14, false, '^ ^^'],
];

/** Unary minus is the operator "-.". */
const PREFIX_ROWS: readonly Row[] = [
  [4, 4, false, '~'],
  [4, 15, false, 'ENABLED UNCHANGED [] <>'],
  [10, 13, false, 'SUBSET UNION DOMAIN'],
  [12, 12, false, '-.'],
];

export const INFIX: ReadonlyMap<string, Operator> = table(INFIX_ROWS);
export const PREFIX: ReadonlyMap<string, Operator> = table(PREFIX_ROWS);
export const POSTFIX: ReadonlySet<string> = new Set(["'", '^+', '^*', '^#']);

/** Maps alternative ASCII and Unicode spellings to the canonical spelling. */
export const SYNONYMS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    '/\\': '\\land ∧',
    '\\/': '\\lor ∨',
    '~': '\\lnot \\neg ¬',
    '=>': '⇒',
    '<=>': '\\equiv ≡ ⇔',
    '#': '/= ≠',
    '<=': '=< \\leq ≤',
    '>=': '\\geq ≥',
    '\\in': '∈',
    '\\notin': '∉',
    '\\cup': '\\union ∪',
    '\\cap': '\\intersect ∩',
    '\\subseteq': '⊆',
    '\\o': '\\circ ∘',
    '%': '\\mod',
    '\\div': '÷',
    '..': '‥',
    '\\X': '\\times ×',
    '\\oplus': '(+) ⊕',
    '\\ominus': '(-) ⊖',
    '\\odot': '(.) ⊙',
    '\\oslash': '(/) ⊘',
    '\\otimes': '(\\X) ⊗',
    '\\A': '\\forall ∀',
    '\\E': '\\exists ∃',
    '==': '≜',
    '<<': '⟨',
    '>>': '⟩',
    '->': '→',
    '|->': '↦',
    '<-': '←',
    '~>': '↝',
    '[]': '□',
    '<>': '◇',
  }).flatMap(([name, spellings]) => spellings.split(' ').map((spelling) => [spelling, name] as const)),
);

/** Whether the later operator binds the operand between the two, as for `=` and `/\` in `a = b /\ c`. */
export function bindsTighter(later: Operator, earlier: Operator): boolean | 'conflict' {
  if (later.low > earlier.high) return true;
  if (later.high < earlier.low) return false;
  return later.associative && later.name === earlier.name ? false : 'conflict';
}

function table(rows: readonly Row[]): Map<string, Operator> {
  return new Map(
    rows.flatMap(([low, high, associative, names]) =>
      names.split(' ').map((name) => [name, { name, low, high, associative }] as const),
    ),
  );
}
