/**
 * The operators of TLA+: how each is written and how tightly it binds, after the tables of Specifying Systems, section
 * 15.2.1, and TLC's parser where it differs. An operator has a range of precedences. Of two operators beside the same operand, the one whose range lies
 * higher takes it; overlapping ranges are an error, unless it is the same, associative operator.
 */

export interface Operator {
  /** As the syntax tree writes it. */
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

/** "-" before its operand is the operator "-.". */
const PREFIX_ROWS: readonly Row[] = [
  [4, 4, false, '~'],
  [4, 15, false, 'ENABLED UNCHANGED [] <>'],
  [10, 13, false, 'SUBSET UNION DOMAIN'],
  [12, 12, false, '-.'],
];

export const INFIX: ReadonlyMap<string, Operator> = table(INFIX_ROWS);
export const PREFIX: ReadonlyMap<string, Operator> = table(PREFIX_ROWS);
export const POSTFIX: ReadonlySet<string> = new Set(["'", '^+', '^*', '^#']);

/** Other spellings, in ASCII and Unicode, of what the syntax tree writes one way. */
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

/** What `/\ c` in `a = b /\ c` asks: does the later operator take the operand between them? */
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
