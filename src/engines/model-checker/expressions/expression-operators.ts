/**
 * The operators of the property language. The reference and the help are generated from this table, and a test
 * evaluates each example in {@link EXAMPLE_STATE}. Values are strings, numbers, `true`, `false`, `null`, zero-indexed
 * lists and records.
 */
import type { StateDescription } from '../transition-system.ts';
import { FUNCTION_ALIASES } from './functions.ts';
import { ALIASES } from './tokens.ts';

export interface OperatorDescription {
  /** The syntax: `all x in list: E`. */
  readonly name: string;
  /** Alternative spellings, including those of TLA+ and C. */
  readonly aliases: readonly string[];
  readonly group: 'temporal' | 'quantifier' | 'logic' | 'comparison' | 'arithmetic' | 'access' | 'function' | 'form';
  readonly meaning: string;
  /** True in {@link EXAMPLE_STATE}. */
  readonly example: string;
}

/** The small cluster state used by the examples. */
export const EXAMPLE_STATE: StateDescription = {
  max_term: 3,
  nodes: [
    { name: 'n1', role: 'follower', term: 2, commitIndex: 1, log: [{ term: 1, value: 7 }], votes: {} },
    {
      name: 'n2',
      role: 'leader',
      term: 3,
      commitIndex: 2,
      log: [
        { term: 1, value: 7 },
        { term: 3, value: 9 },
      ],
      votes: { n2: true, n3: true },
    },
    {
      name: 'n3',
      role: 'follower',
      term: 3,
      commitIndex: 1,
      log: [{ term: 1, value: 7 }],
      votes: {},
      votedFor: 'n2',
    },
  ],
};

type Row = readonly [name: string, meaning: string, example: string, aliases?: readonly string[]];

const aliasesOf = (key: string): readonly string[] => ALIASES[key] ?? [];

function rows(group: OperatorDescription['group'], all: readonly Row[]): OperatorDescription[] {
  return all.map(([name, meaning, example, aliases = []]) => ({ name, aliases, group, meaning, example }));
}

export const EXPRESSION_OPERATORS: readonly OperatorDescription[] = [
  ...rows('temporal', [
    [
      'always E',
      'invariant: E holds in every state; the default for a bare E',
      'always all n in nodes: n.term <= max_term',
      ['[] E'],
    ],
    [
      'sometimes E',
      'reachability: E holds in at least one reachable state',
      'sometimes some n in nodes: n.role = "leader"',
    ],
    [
      'eventually E',
      'liveness: E eventually holds on every fair path',
      'eventually some n in nodes: n.commitIndex > 1',
      ['<> E'],
    ],
    [
      'E leads to F',
      'liveness: on every fair path, whenever E holds, F holds then or later',
      'max_term > 2 leads to max_term > 1',
      ['E ~> F'],
    ],
  ]),
  ...rows('quantifier', [
    [
      'all x in list: E',
      'E holds for every element; multiple variables range over all combinations',
      'all a, b in nodes: a.role = "leader" and b.role = "leader" implies a.name = b.name',
      aliasesOf('all'),
    ],
    ['some x in list: E', 'E holds for at least one element', 'some n in nodes: n.commitIndex > 1', aliasesOf('some')],
    ['count(x in list: E)', 'the number of elements for which E holds', 'count(n in nodes: n.role = "leader") <= 1'],
    ['sum(x in list: N)', 'the sum of N over the elements; 0 for an empty list', 'sum(n in nodes: len(n.log)) = 4'],
    ['min(x in list: N)', 'the minimum of N; the list must not be empty', 'min(n in nodes: n.term) = 2'],
    ['max(x in list: N)', 'the maximum of N; the list must not be empty', 'max(n in nodes: n.term) <= max_term'],
    ['filter(x in list: E)', 'the elements for which E holds', 'len(filter(n in nodes: n.term = max_term)) = 2'],
    ['map(x in list: V)', 'the list of V for each element', '"leader" in map(n in nodes: n.role)'],
  ]),
  ...rows('logic', [
    [
      'not E',
      'negation; lower precedence than comparisons, so not a = b means not (a = b)',
      'not max_term = 4',
      [...aliasesOf('not'), '!'],
    ],
    ['E and F', 'conjunction; F is not evaluated if E is false', 'max_term > 1 and max_term < 9', aliasesOf('and')],
    ['E or F', 'disjunction; F is not evaluated if E is true', 'max_term = 1 or max_term = 3', aliasesOf('or')],
    ['E implies F', 'implication; right-associative', 'max_term > 2 implies max_term > 1', aliasesOf('implies')],
    ['E iff F', 'equivalence', 'max_term > 2 iff max_term >= 3', aliasesOf('iff')],
  ]),
  ...rows('comparison', [
    ['V = W', 'equal; lists and records are compared by value', 'nodes[0].log = nodes[2].log', aliasesOf('=')],
    ['V != W', 'not equal', 'nodes[0].role != "leader"', aliasesOf('!=')],
    ['V < W', 'less than; compares two numbers, or two strings by code unit', 'nodes[0].name < nodes[1].name'],
    ['V <= W', 'less than or equal', 'nodes[0].term <= max_term', aliasesOf('<=')],
    ['V > W', 'greater than', 'max_term > nodes[0].term'],
    ['V >= W', 'greater than or equal', 'max_term >= nodes[1].term', aliasesOf('>=')],
    ['V in list', 'V is an element of the list', 'nodes[1].role in ["leader", "candidate"]', aliasesOf('in')],
    [
      'V not in list',
      'V is not an element of the list',
      'nodes[0].role not in ["leader", "candidate"]',
      aliasesOf('not in'),
    ],
  ]),
  ...rows('arithmetic', [
    ['N + M', 'sum', 'nodes[0].term + 1 = max_term'],
    ['N - M', 'difference', 'max_term - 1 = nodes[0].term'],
    ['-N', 'arithmetic negation', '-max_term < 0'],
    ['N * M', 'product', 'count(n in nodes: n.term = max_term) * 2 > len(nodes)'],
    ['N / M', 'quotient, not rounded', 'len(nodes) / 2 = 1.5'],
    ['N % M', 'remainder, with the sign of M', '-1 % 3 = 2'],
    [
      'N..M',
      'the list of integers from N to M inclusive; empty if N > M',
      'all i in 0..len(nodes) - 1: nodes[i].term > 0',
    ],
  ]),
  ...rows('access', [
    ['V.name', 'a field of a record', 'nodes[1].log[0].term = 1'],
    ['V.name?', 'the field, or null if it is missing', 'nodes[0].votedFor? = null'],
    ['V[N]', 'a list item by zero-based index, or a record field by name', 'nodes[1].votes["n3"]'],
    ['V[N]?', 'the item, or null if it is missing', 'nodes[0].log[5]? = null'],
    [
      'V[N:M]',
      'a slice from N (inclusive) to M (exclusive); either bound may be omitted',
      'nodes[1].log[:1] = nodes[0].log',
    ],
  ]),
  ...rows('function', [
    ['len(V)', 'the number of items, fields or characters', 'len(nodes[1].log) = 2', Object.keys(FUNCTION_ALIASES)],
    ['last(list)', 'the last item', 'last(nodes[1].log).term = 3'],
    ['sum(list)', 'the sum; also sum(a, b, …)', 'sum([1, 2, 3]) = 6'],
    ['min(list)', 'the minimum; also min(a, b, …)', 'min(max_term, 2) = 2'],
    ['max(list)', 'the maximum; also max(a, b, …)', 'max([1, max_term]) = 3'],
    ['distinct(list)', 'the list without duplicates', 'len(distinct(map(n in nodes: n.term))) = 2'],
    ['keys(record)', 'the field names', '"n3" in keys(nodes[1].votes)'],
    ['values(record)', 'the field values', 'all v in values(nodes[1].votes): v'],
    ['abs(N)', 'the absolute value', 'abs(nodes[0].term - max_term) = 1'],
  ]),
  ...rows('form', [
    [
      'if E then V else W',
      'V if E is true, otherwise W',
      'all n in nodes: if n.role = "leader" then n.term = 3 else n.term <= 3',
    ],
    [
      'let x = V in W',
      'W with x bound to V; separate multiple bindings with commas',
      'let last = len(nodes) - 1 in nodes[last].term = 3',
    ],
    ['[V, W]', 'a list', '[1, 2][1] = 2', ['{V, W}']],
    ['(V)', 'grouping', '(max_term + 1) * 2 = 8'],
  ]),
];
