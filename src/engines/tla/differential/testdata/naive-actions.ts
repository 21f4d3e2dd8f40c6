/**
 * Random actions and initial predicates over three variables from 0 to 1 or 2, each with its text and a naive
 * enumeration of its solutions as in TLC (L. Lamport, "Specifying Systems", section 14.2.6).
 */
import { bind, type Context, type Environment, randomBinders, randomTerm, witnessCount } from './naive-expressions.ts';
import { elementsOf, type Value } from './naive-values.ts';
import { pick, randomList } from './random-choice.ts';

/** The number of values of each variable. */
export const SIZES: Readonly<Record<string, number>> = { x: 3, y: 2, z: 2 };

export const ACTION_OPERATORS = [
  'Assign(target, value) == target = value',
  "Step(variable, value) == variable' = value",
];

export interface Action {
  readonly text: string;
  /** Extends the environment with values for the targets, once for each way to satisfy the action. */
  readonly solve: (environment: Environment) => Environment[];
}

export interface ActionContext extends Context {
  /** The names to assign: x', y' and z' for an action; x, y and z for an initial predicate. */
  readonly targets: readonly string[];
}

/** An action that assigns each name in `open`. It may compare targets that are already assigned. */
export function randomAction(context: ActionContext, open: readonly string[]): Action {
  const { rng, depth } = context;
  if (depth <= 0) {
    if (open.length === 0) return randomCondition(context);
    return open.length === 1 ? randomAssignment(context, open[0] as string) : randomConjunction(context, open);
  }
  const inner = { ...context, depth: depth - 1 };
  const action = (within: Context = inner): Action => randomAction({ ...inner, names: within.names }, open);
  const predicate = () => randomTerm({ ...context, depth: 1 }, 'bool');
  const productions: (() => Action)[] = [
    () => randomConjunction(inner, open),
    () => randomConjunction(inner, open),
    () => {
      const items = randomList(rng, 2, 4, () => action());
      return {
        text: `(${items.map(({ text }) => text).join(' \\/ ')})`,
        solve: (at) => items.flatMap(({ solve }) => solve(at)),
      };
    },
    () => {
      const { text, inner: bound, choices } = randomBinders({ ...context, depth: 0 });
      const body = action(bound);
      return { text: `(\\E ${text} : ${body.text})`, solve: (at) => choices(at).flatMap(body.solve) };
    },
    () => {
      const [name, bound] = bind(context, 'int');
      const body = action(bound);
      const values = rng.nextInt(2) === 0 ? [1] : [0, 2];
      return {
        text: `(\\A ${name} \\in {${values.join(', ')}} : ${body.text})`,
        solve: (at) =>
          values.reduce((all, value) => all.flatMap((each) => body.solve({ ...each, [name]: value })), [at]),
      };
    },
    () => {
      const condition = predicate();
      const yes = action();
      const no = action();
      const text = pick(rng, [
        `(IF ${condition.text} THEN ${yes.text} ELSE ${no.text})`,
        `(CASE ${condition.text} -> ${yes.text} [] OTHER -> ${no.text})`,
      ]);
      return { text, solve: (at) => (condition.value(at) ? yes : no).solve(at) };
    },
    () => {
      const [name, bound] = bind(context, 'int');
      const value = randomTerm({ ...context, depth: 1 }, 'int');
      const body = action(bound);
      const text = pick(rng, [
        `(LET ${name} == ${value.text} IN ${body.text})`,
        `(LET Do${name}(${name}) == ${body.text} IN Do${name}(${value.text}))`,
      ]);
      return { text, solve: (at) => body.solve({ ...at, [name]: value.value(at) }) };
    },
  ];
  const { text, solve } = pick(rng, productions)();
  return { text, solve: (at) => collapseIfAssigned(context, at, solve(at)) };
}

/** Once all targets have values, the rest of an action is only tested. */
function collapseIfAssigned({ targets }: ActionContext, at: Environment, solutions: Environment[]): Environment[] {
  return targets.every((target) => target in at) ? solutions.slice(0, 1).map(() => at) : solutions;
}

function randomConjunction(context: ActionContext, open: readonly string[]): Action {
  const { rng } = context;
  const items: Action[] = [];
  let { names } = context;
  const remaining = [...open];
  do {
    if (rng.nextInt(4) === 0) items.push(randomCondition({ ...context, names }));
    const count = context.depth > 0 ? 1 + rng.nextInt(2) : 1;
    const assigned = remaining.splice(rng.nextInt(Math.max(1, remaining.length)), count);
    items.push(randomAction({ ...context, names }, assigned));
    names = { ...names, ...Object.fromEntries(assigned.map((target) => [target, 'int'] as const)) };
  } while (remaining.length > 0);
  if (rng.nextInt(5) === 0) items.push(randomCondition({ ...context, names }));
  return {
    text: `(${items.map(({ text }) => text).join(' /\\ ')})`,
    solve: (at) => items.reduce((all, { solve }) => all.flatMap(solve), [at]),
  };
}

/** A guard, or a second assignment, which only compares. */
function randomCondition(context: ActionContext): Action {
  const assigned = context.targets.filter((target) => target in context.names);
  if (assigned.length > 0 && context.rng.nextInt(3) === 0)
    return randomAssignment(context, pick(context.rng, assigned));
  const guard = randomTerm({ ...context, depth: 2 }, 'bool');
  return {
    text: guard.text,
    solve: (at) => collapseIfAssigned(context, at, new Array<Environment>(witnessCount(guard, at)).fill(at)),
  };
}

function randomAssignment(context: ActionContext, target: string): Action {
  const { rng } = context;
  const variable = target.replace("'", '');
  const size = SIZES[variable] as number;
  const wrap = (value: Value): number => (((value as number) % size) + size) % size;
  const assignmentFrom = (text: string, values: (at: Environment) => readonly Value[]): Action => ({
    text: `(${text})`,
    solve: (at) =>
      [...new Set(values(at).map(wrap))]
        .filter((value) => (at[target] ?? value) === value)
        .map((value) => ({ ...at, [target]: value })),
  });
  const form = rng.nextInt(6);
  if (form === 0 && variable !== target)
    return assignmentFrom(`UNCHANGED ${pick(rng, [variable, `<<${variable}>>`])}`, (at) => [at[variable] as Value]);
  if (form === 1) {
    const set = randomTerm({ ...context, depth: 1 }, 'set of int');
    return assignmentFrom(`${target} \\in {it % ${size} : it \\in ${set.text}}`, (at) => elementsOf(set.value(at)));
  }
  const term = randomTerm({ ...context, depth: rng.nextInt(2) }, 'int');
  const value = `${term.text} % ${size}`;
  const forms = [`${target} = ${value}`, `${target} = ${value}`, `Assign(${target}, ${value})`];
  if (variable !== target) forms.push(`Step(${variable}, ${value})`);
  return assignmentFrom(pick(rng, forms), (at) => [term.value(at)]);
}
