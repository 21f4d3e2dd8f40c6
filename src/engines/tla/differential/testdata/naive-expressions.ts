/**
 * Random well-typed TLA+ expressions, each with its text and a naive interpreter. Every set is enumerated and nothing is
 * cached. Partial operators (application, CHOOSE, Head) are generated under a guard, so every expression has a value.
 */
import type { Prng } from '../../../../kernel/prng.ts';
import {
  apply,
  areEqual,
  contains,
  elementsOf,
  except,
  functionOf,
  functionsOf,
  itemsOf,
  keysOf,
  literal,
  product,
  sequenceOf,
  setOf,
  subsetsOf,
  type Value,
} from './naive-values.ts';
import { pick, range, randomList } from './random-choice.ts';

/** `function` maps integers to integers, `record` is [a : Int, b : Seq(Int)], `pair` is Int \X Int. */
export const ELEMENT_TYPES = ['int', 'bool', 'string', 'sequence', 'function', 'record', 'pair', 'set of int'] as const;
type ElementType = (typeof ELEMENT_TYPES)[number];
export type Type = ElementType | `set of ${ElementType}`;

export type Environment = Readonly<Record<string, Value>>;

export interface Term {
  readonly text: string;
  readonly value: (environment: Environment) => Value;
  /** For a predicate: how many successors TLC generates if it is a guard. By default 1 if it is true. */
  readonly witnesses?: (environment: Environment) => number;
}

export interface Context {
  readonly rng: Prng;
  /** The variables and bound names in scope. */
  readonly names: Readonly<Record<string, Type>>;
  readonly depth: number;
}

/** Definitions that the expressions refer to. */
export const OPERATORS = [
  'Twice(F(_), arg) == F(F(arg))',
  'RECURSIVE Sum(_)',
  'Sum(set) == IF set = {} THEN 0 ELSE LET least == CHOOSE item \\in set : TRUE IN least + Sum(set \\ {least})',
];

export function randomTerm(context: Context, type: Type): Term {
  const { rng, depth } = context;
  if (depth <= 0 || rng.nextInt(10) === 0) return leaf(context, type);
  const inner = { ...context, depth: depth - 1 };
  return pick(rng, rng.nextInt(6) === 0 ? structures(inner, type) : productions(inner, type))();
}

export function witnessCount({ value, witnesses }: Term, environment: Environment): number {
  return witnesses?.(environment) ?? Number(value(environment));
}

/** A fresh name, and the context in which it is bound. */
export function bind(context: Context, type: Type): [string, Context] {
  const name = `v${Object.keys(context.names).length}`;
  return [name, { ...context, names: { ...context.names, [name]: type } }];
}

type Production = () => Term;

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);
const multiply = (numbers: readonly number[]): number => numbers.reduce((a, b) => a * b, 1);
const modulo = (a: number, b: number): number => a - b * Math.floor(a / b);
const recordOf = (a: Value, b: Value): Value => functionOf(['a', 'b'], (key) => (key === 'a' ? a : b));
const elementType = (type: Type): ElementType => type.slice('set of '.length) as ElementType;

/** Replaces $0, $1, … in the template by the operands. */
function operator(template: string, operands: readonly Term[], compute: (...values: never[]) => Value): Term {
  return {
    text: `(${template.replace(/\$(\d)/g, (_, index: string) => (operands[Number(index)] as Term).text)})`,
    value: (environment) => compute(...(operands.map(({ value }) => value(environment)) as never[])),
  };
}

function joined(open: string, separator: string, close: string, items: Term[], make: (values: Value[]) => Value): Term {
  return {
    text: open + items.map(({ text }) => text).join(separator) + close,
    value: (environment) => make(items.map(({ value }) => value(environment))),
  };
}

function leaf(context: Context, type: Type): Term {
  const { rng, names } = context;
  const candidates = Object.keys(names).filter((name) => names[name] === type);
  if (candidates.length > 0 && rng.nextInt(3) > 0) {
    const name = rng.nextInt(2) === 0 ? (candidates.at(-1) as string) : pick(rng, candidates);
    return { text: name, value: (environment) => environment[name] as Value };
  }
  if (type === 'bool' && rng.nextInt(4) > 0)
    return operator('$0 <= $1', [leaf(context, 'int'), leaf(context, 'int')], (a: number, b: number) => a <= b);
  const value = randomValue(rng, type);
  return { text: literal(value), value: () => value };
}

function randomValue(rng: Prng, type: Type): Value {
  const int = (): number => pick(rng, [-1, 0, 0, 1, 1, 2, 2, 3]);
  switch (type) {
    case 'int':
      return int();
    case 'bool':
      return rng.nextInt(2) === 0;
    case 'string':
      return pick(rng, ['a', 'b', 'c']);
    case 'sequence':
      return sequenceOf(randomList(rng, 0, 3, int));
    case 'function':
      return functionOf(randomList(rng, 0, 3, int), int);
    case 'record':
      return recordOf(int(), sequenceOf(randomList(rng, 0, 1, int)));
    case 'pair':
      return sequenceOf([int(), int()]);
    default:
      return setOf(randomList(rng, 0, 3, () => randomValue(rng, elementType(type))));
  }
}

/** A term whose value and witness count come from the term that `select` picks. */
function delegating(text: string, select: (environment: Environment) => [Term, Environment]): Term {
  return {
    text: `(${text})`,
    value: (environment) => {
      const [term, inner] = select(environment);
      return term.value(inner);
    },
    witnesses: (environment) => witnessCount(...select(environment)),
  };
}

/** IF, CASE and LET, which exist for every type. */
function structures(context: Context, type: Type): Production[] {
  const { rng } = context;
  const term = (of: Type): Term => randomTerm(context, of);
  const definition = (hasParameter: boolean) => (): Term => {
    // A name bound to a predicate would pass on its witness count, which an environment cannot store.
    const argumentType = pick(
      rng,
      ELEMENT_TYPES.filter((each) => each !== 'bool'),
    );
    const [name, inner] = bind(context, argumentType);
    const argument = randomTerm({ ...context, depth: hasParameter ? 0 : context.depth }, argumentType);
    const body = randomTerm(inner, type);
    const text = hasParameter
      ? `LET Op${name}(${name}) == ${body.text} IN Op${name}(${argument.text})`
      : `LET ${name} == ${argument.text} IN ${body.text}`;
    return delegating(text, (at) => [body, { ...at, [name]: argument.value(at) }]);
  };
  return [
    () => {
      const condition = term('bool');
      const yes = term(type);
      const no = term(type);
      const text = `IF ${condition.text} THEN ${yes.text} ELSE ${no.text}`;
      return delegating(text, (at) => [condition.value(at) ? yes : no, at]);
    },
    () => {
      const arms = randomList(rng, 1, 3, () => ({ guard: term('bool'), result: term(type) }));
      const other = term(type);
      const text = `CASE ${arms.map(({ guard, result }) => `${guard.text} -> ${result.text} [] `).join('')}OTHER -> ${other.text}`;
      return delegating(text, (at) => [arms.find(({ guard }) => guard.value(at))?.result ?? other, at]);
    },
    definition(false),
    definition(true),
  ];
}

function productions(context: Context, type: Type): Production[] {
  switch (type) {
    case 'bool':
      return [...connectives(context), ...connectives(context), ...relations(context)];
    case 'int':
      return [...arithmetic(context), ...selections(context)];
    case 'string':
      return structures(context, type);
    case 'sequence':
      return sequences(context);
    case 'function':
    case 'record':
    case 'pair':
      return functions(context)[type];
    default:
      return [...sets(context, elementType(type)), ...specialSets(context, elementType(type))];
  }
}

/** Makes productions from a template, the types of its operands, and its meaning. */
function rules(context: Context) {
  return (template: string, types: readonly Type[], compute: (...values: never[]) => Value): Production =>
    () =>
      operator(
        template,
        types.map((type) => randomTerm(context, type)),
        compute,
      );
}

/** `x \in S`, `x \in S, y \in T`, `x, y \in S` or `<<x, y>> \in S`, with the environments that it ranges over. */
export function randomBinders(context: Context) {
  const shallow = { ...context, depth: Math.min(context.depth, 1) };
  const form = context.rng.nextInt(7);
  const type = form < 3 ? 'int' : pick(context.rng, ['int', 'int', 'int', 'string', 'record', 'set of int'] as const);
  const [x, withX] = bind(context, type);
  const [y, withY] = bind(withX, 'int');
  const set = randomTerm(shallow, form === 0 ? 'set of pair' : `set of ${type}`);
  if (form >= 3) {
    const choices = (at: Environment): Environment[] => elementsOf(set.value(at)).map((a) => ({ ...at, [x]: a }));
    return { text: `${x} \\in ${set.text}`, inner: withX, choices };
  }
  const second = form === 1 ? set : randomTerm(shallow, 'set of int');
  const rows = (at: Environment): Value[][] =>
    form === 0
      ? elementsOf(set.value(at)).map(itemsOf)
      : product([elementsOf(set.value(at)), elementsOf(second.value(at))]);
  const texts = [`<<${x}, ${y}>> \\in ${set.text}`, `${x}, ${y} \\in ${set.text}`];
  return {
    text: texts[form] ?? `${x} \\in ${set.text}, ${y} \\in ${second.text}`,
    inner: withY,
    choices: (at: Environment): Environment[] =>
      rows(at).map(([a, b]) => ({ ...at, [x]: a as Value, [y]: b as Value })),
  };
}

function connectives(context: Context): Production[] {
  const { rng } = context;
  const rule = rules(context);
  // Most operands of a long list are neutral, so that any position can determine the result.
  const list = (symbol: string, neutral: boolean, combine: (witnesses: number[]) => number) => (): Term => {
    const length = 2 + rng.nextInt(7);
    const items = Array.from({ length }, () =>
      rng.nextInt(length) < 2 ? randomTerm(context, 'bool') : { text: literal(neutral), value: () => neutral },
    );
    return {
      ...joined('(', symbol, ')', items, (values) => (values.includes(!neutral) ? !neutral : neutral)),
      witnesses: (at) => combine(items.map((item) => witnessCount(item, at))),
    };
  };
  const quantifier = (symbol: string, neutral: boolean, combine: (witnesses: number[]) => number) => (): Term => {
    const { text, inner, choices } = randomBinders(context);
    const body = randomTerm(inner, 'bool');
    return {
      text: `(${symbol} ${text} : ${body.text})`,
      value: (at) => (choices(at).some((each) => body.value(each) !== neutral) ? !neutral : neutral),
      witnesses: (at) => combine(choices(at).map((each) => witnessCount(body, each))),
    };
  };
  return [
    list(' /\\ ', true, multiply),
    list(' \\/ ', false, sum),
    quantifier('\\A', true, multiply),
    quantifier('\\E', false, sum),
    rule('~$0', ['bool'], (a: boolean) => !a),
    rule('$0 <=> $1', ['bool', 'bool'], (a: boolean, b: boolean) => a === b),
    () => {
      const a = randomTerm(context, 'bool');
      const b = randomTerm(context, 'bool');
      return delegating(`${a.text} => ${b.text}`, (at) => [a.value(at) ? b : { text: '', value: () => true }, at]);
    },
  ];
}

function relations(context: Context): Production[] {
  const rule = rules(context);
  const type = pick(context.rng, ELEMENT_TYPES);
  const set = `set of ${type}` as const;
  const isNatural = (value: Value): boolean => (value as number) >= 0;
  return [
    rule('$0 < $1', ['int', 'int'], (a: number, b: number) => a < b),
    rule('$0 > $1', ['int', 'int'], (a: number, b: number) => a > b),
    rule('$0 >= $1', ['int', 'int'], (a: number, b: number) => a >= b),
    rule('$0 = $1', [type, type], areEqual),
    rule('$0 # $1', [type, type], (a: Value, b: Value) => !areEqual(a, b)),
    rule('$0 \\in $1', [type, set], (a: Value, b: Value) => contains(b, a)),
    rule('$0 \\notin $1', [type, set], (a: Value, b: Value) => !contains(b, a)),
    rule('$0 \\subseteq $1', [set, set], (a: Value, b: Value) => elementsOf(a).every((each) => contains(b, each))),
    rule('$0 \\in Seq($1)', ['sequence', 'set of int'], (a: Value, b: Value) =>
      itemsOf(a).every((each) => contains(b, each)),
    ),
    pick(context.rng, [
      rule('$0 \\in Nat \\ $1', ['int', 'set of int'], (a: Value, b: Value) => isNatural(a) && !contains(b, a)),
      rule('$0 \\in SUBSET Nat', ['set of int'], (a: Value) => elementsOf(a).every(isNatural)),
      rule('$0 \\in Nat \\X Int', ['pair'], (a: Value) => isNatural(apply(a, 1) as Value)),
      rule('$0 \\in [a : Int, b : Seq(Nat)]', ['record'], (a: Value) =>
        itemsOf(apply(a, 'b') as Value).every(isNatural),
      ),
      rule('$0 \\in [DOMAIN $0 -> Nat]', ['function'], (a: Value) => itemsOf(a).every(isNatural)),
    ]),
  ];
}

function arithmetic(context: Context): Production[] {
  const rule = rules(context);
  const divisor = 1 + context.rng.nextInt(3);
  return [
    rule('$0 + $1', ['int', 'int'], (a: number, b: number) => a + b),
    rule('$0 - $1', ['int', 'int'], (a: number, b: number) => a - b),
    rule('$0 * $1', ['int', 'int'], (a: number, b: number) => a * b),
    rule('-$0', ['int'], (a: number) => -a),
    rule(`$0 \\div ${divisor}`, ['int'], (a: number) => Math.floor(a / divisor)),
    rule(`$0 % ${divisor}`, ['int'], (a: number) => modulo(a, divisor)),
    rule('2 ^ ($0 % 3)', ['int'], (a: number) => 2 ** modulo(a, 3)),
    rule('Cardinality($0)', [`set of ${pick(context.rng, ELEMENT_TYPES)}`], (a: Value) => elementsOf(a).length),
    rule('Len($0)', ['sequence'], (a: Value) => itemsOf(a).length),
    rule('Sum($0)', ['set of int'], (a: Value) => sum(elementsOf(a) as number[])),
    () => {
      const [name, inner] = bind(context, 'int');
      const body = leaf(inner, 'int');
      const argument = leaf(context, 'int');
      const step = (at: Environment, value: Value): Value => (body.value({ ...at, [name]: value }) as number) + 1;
      return {
        text: `Twice(LAMBDA ${name} : ${body.text} + 1, ${argument.text})`,
        value: (at) => step(at, step(at, argument.value(at))),
      };
    },
    () => {
      // A recursive function that adds up a term for 1 .. n.
      const [name, inner] = bind(context, 'int');
      const body = randomTerm(inner, 'int');
      const count = leaf(context, 'int');
      const f = `F${name}`;
      const definition = `${f}[${name} \\in Nat] == IF ${name} = 0 THEN 0 ELSE ${body.text} + ${f}[${name} - 1]`;
      return {
        text: `(LET ${definition} IN ${f}[${count.text} % 4])`,
        value: (at) =>
          sum(range(1, modulo(count.value(at) as number, 4)).map((n) => body.value({ ...at, [name]: n }) as number)),
      };
    },
  ];
}

function selections(context: Context): Production[] {
  const rule = rules(context);
  const f = pick(context.rng, ['function', 'sequence', 'pair'] as const);
  return [
    rule('IF $1 \\in DOMAIN $0 THEN $0[$1] ELSE 0', [f, 'int'], (a: Value, key: Value) => apply(a, key) ?? 0),
    rule('IF $0 = <<>> THEN 0 ELSE Head($0)', ['sequence'], (a: Value) => itemsOf(a)[0] ?? 0),
    rule('$0.a', ['record'], (a: Value) => apply(a, 'a') as Value),
    () => {
      const [name, inner] = bind(context, 'int');
      const set = randomTerm(context, 'set of int');
      const test = randomTerm(inner, 'bool');
      const rest = `${name} \\in ${set.text} : ${test.text}`;
      return {
        text: `(IF \\E ${rest} THEN CHOOSE ${rest} ELSE 0)`,
        value: (at) => elementsOf(set.value(at)).find((each) => test.value({ ...at, [name]: each })) ?? 0,
      };
    },
  ];
}

function sequences(context: Context): Production[] {
  const rule = rules(context);
  const ints = (): Term[] => randomList(context.rng, 0, 3, () => randomTerm(context, 'int'));
  return [
    () => joined('<<', ', ', '>>', ints(), sequenceOf),
    rule('Append($0, $1)', ['sequence', 'int'], (a: Value, b: Value) => sequenceOf([...itemsOf(a), b])),
    rule('$0 \\o $1', ['sequence', 'sequence'], (a: Value, b: Value) => sequenceOf([...itemsOf(a), ...itemsOf(b)])),
    rule('IF $0 = <<>> THEN <<>> ELSE Tail($0)', ['sequence'], (a: Value) => sequenceOf(itemsOf(a).slice(1))),
    rule(
      'SubSeq($0 \\o <<5, 6, 7>>, 1 + ($1 % 3), $2 % 4)',
      ['sequence', 'int', 'int'],
      (a: Value, m: number, n: number) => sequenceOf([...itemsOf(a), 5, 6, 7].slice(modulo(m, 3), modulo(n, 4))),
    ),
    rule('SortSeq($0, LAMBDA first, second : first > second)', ['sequence'], (a: Value) =>
      sequenceOf((itemsOf(a) as number[]).sort((m, n) => n - m)),
    ),
    rule('$0.b', ['record'], (a: Value) => apply(a, 'b') as Value),
    rule('[$0 EXCEPT ![$1] = @ + 1]', ['sequence', 'int'], (a: Value, key: Value) =>
      except(a, key, (old) => (old as number) + 1),
    ),
    () => {
      const [name, inner] = bind(context, 'int');
      const sequence = randomTerm(context, 'sequence');
      const test = randomTerm(inner, 'bool');
      return {
        text: `SelectSeq(${sequence.text}, LAMBDA ${name} : ${test.text})`,
        value: (at) => sequenceOf(itemsOf(sequence.value(at)).filter((each) => test.value({ ...at, [name]: each }))),
      };
    },
  ];
}

function functions(context: Context): Record<'function' | 'record' | 'pair', Production[]> {
  const rule = rules(context);
  const constructor = (): Term => {
    const [name, inner] = bind(context, 'int');
    const domain = randomTerm(context, 'set of int');
    const body = randomTerm(inner, 'int');
    return {
      text: `[${name} \\in ${domain.text} |-> ${body.text}]`,
      value: (at) => functionOf(elementsOf(domain.value(at)), (key) => body.value({ ...at, [name]: key })),
    };
  };
  return {
    function: [
      constructor,
      constructor,
      rule('$0', ['sequence'], (a: Value) => a),
      rule('$0 :> $1', ['int', 'int'], (key: Value, item: Value) => functionOf([key], () => item)),
      rule('$0 @@ $1', ['function', 'function'], (a: Value, b: Value) =>
        functionOf([...keysOf(a), ...keysOf(b)], (key) => (apply(a, key) ?? apply(b, key)) as Value),
      ),
      rule('[$0 EXCEPT ![$1] = $2, ![$2] = @ - 1]', ['function', 'int', 'int'], (a: Value, m: Value, n: Value) =>
        except(
          except(a, m, () => n),
          n,
          (old) => (old as number) - 1,
        ),
      ),
    ],
    record: [
      rule('[a |-> $0, b |-> $1]', ['int', 'sequence'], recordOf),
      rule('[b |-> $1, a |-> $0]', ['int', 'sequence'], recordOf),
      rule('[$0 EXCEPT !.a = $1]', ['record', 'int'], (a: Value, b: Value) => except(a, 'a', () => b)),
      rule('[$0 EXCEPT !.b[$1] = @ * 2]', ['record', 'int'], (a: Value, key: Value) =>
        except(a, 'b', (items) => except(items, key, (old) => (old as number) * 2)),
      ),
    ],
    pair: [
      rule('<<$0, $1>>', ['int', 'int'], (a: Value, b: Value) => sequenceOf([a, b])),
      rule(
        '[row \\in {0, 1}, column \\in 0 .. 2 |-> <<column, row>>][$0 % 2, $1 % 3]',
        ['int', 'int'],
        (a: number, b: number) => sequenceOf([modulo(b, 3), modulo(a, 2)]),
      ),
    ],
  };
}

function sets(context: Context, element: ElementType): Production[] {
  const rule = rules(context);
  const set = `set of ${element}` as const;
  const union = (...parts: Value[]): Value => setOf(parts.flatMap(elementsOf));
  const mapped = (prefix: string, type: Type, combine: (values: Value[]) => Value) => (): Term => {
    const { text, inner, choices } = randomBinders(context);
    const body = randomTerm(inner, type);
    return { text: `(${prefix}{${body.text} : ${text}})`, value: (at) => combine(choices(at).map(body.value)) };
  };
  const elements = (): Term[] => randomList(context.rng, 0, 3, () => randomTerm(context, element));
  return [
    () => joined('{', ', ', '}', elements(), setOf),
    rule('$0 \\cup $1', [set, set], union),
    rule('UNION {$0, $1, $2}', [set, set, set], union),
    rule('$0 \\cap $1', [set, set], (a: Value, b: Value) => setOf(elementsOf(a).filter((each) => contains(b, each)))),
    rule('$0 \\ $1', [set, set], (a: Value, b: Value) => setOf(elementsOf(a).filter((each) => !contains(b, each)))),
    mapped('', element, setOf),
    mapped('UNION ', set, (parts) => union(...parts)),
    () => {
      const [name, inner] = bind(context, element);
      const from = randomTerm(context, set);
      const test = randomTerm(inner, 'bool');
      return {
        text: `{${name} \\in ${from.text} : ${test.text}}`,
        value: (at) => setOf(elementsOf(from.value(at)).filter((each) => test.value({ ...at, [name]: each }))),
      };
    },
  ];
}

/** Constructors for which the checker tests membership without enumerating. Their operands stay small. */
function specialSets(context: Context, element: ElementType): Production[] {
  const rule = rules({ ...context, depth: 0 });
  const byElement: Record<ElementType, Production[]> = {
    int: [
      rule('($0 % 3) .. ($1 % 4)', ['int', 'int'], (a: number, b: number) => setOf(range(modulo(a, 3), modulo(b, 4)))),
      rules(context)('DOMAIN $0', [pick(context.rng, ['function', 'sequence'] as const)], (a: Value) =>
        setOf(keysOf(a)),
      ),
    ],
    bool: [rule('BOOLEAN', [], () => setOf([false, true]))],
    string: [rule('DOMAIN $0', ['record'], (a: Value) => setOf(keysOf(a)))],
    sequence: [rule('[1 .. 2 -> $0]', ['set of int'], (a: Value) => setOf(functionsOf(setOf([1, 2]), a)))],
    function: [
      rule('[($0 \\cap (0 .. 2)) -> ($1 \\cap (0 .. 2))]', ['set of int', 'set of int'], (...both: Value[]) => {
        const [domain, results] = both.map((set) => setOf(range(0, 2).filter((each) => contains(set, each))));
        return setOf(functionsOf(domain as Value, results as Value));
      }),
    ],
    record: [
      rule('[b : $1, a : $0]', ['set of int', 'set of sequence'], (a: Value, b: Value) =>
        setOf(product([elementsOf(a), elementsOf(b)]).map(([m, n]) => recordOf(m as Value, n as Value))),
      ),
    ],
    pair: [
      rule('$0 \\X $1', ['set of int', 'set of int'], (a: Value, b: Value) =>
        setOf(product([elementsOf(a), elementsOf(b)]).map(sequenceOf)),
      ),
    ],
    'set of int': [rule('SUBSET $0', ['set of int'], (a: Value) => setOf(subsetsOf(a)))],
  };
  return [...byElement[element], ...byElement[element], ...byElement[element]];
}
