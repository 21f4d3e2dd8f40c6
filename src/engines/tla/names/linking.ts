/** What linking keeps while it walks through one module. */
import type { Problem } from '../syntax/problem.ts';
import { type Place, positionOf } from '../syntax/source.ts';
import type { Definition, Expression, Module, Parameter } from '../syntax/syntax-tree.ts';
import type { Instances } from './instantiate.ts';
import { CONSTANT, TEMPORAL } from './levels.ts';
import { type Entry, type LinkedModule, placeOfEntry, type Scope } from './scope.ts';

export interface Linking {
  readonly module: Module;
  readonly scope: Scope;
  readonly problems: Problem[];
  /** Names of which nobody needs to hear that they are unknown: their definition is what is wrong, or it was said. */
  readonly unread: Set<string>;
  readonly instances: Instances;
  readonly parameters: Map<Parameter, ParameterUse>;
  /** Another module, linked; undefined if there is none, which is then reported. */
  readonly moduleNamed: (name: string, at: Place) => LinkedModule | undefined;
  /** The resolver's recursive entry point. Returns the level of the expression, which must not exceed `limit`. */
  readonly resolveExpression: (expression: Expression, limit: number) => number;
  /** Whether what is being linked depends on a constant or a variable; ENABLED depends on all variables. */
  isOpen: boolean;
  /** Inside the new value of an EXCEPT, where @ has a meaning. */
  isInUpdate: boolean;
  /** Inside ENABLED, whose operand does not raise the level of what stands around it. */
  isUnderEnabled: boolean;
}

/** What an operator does with a parameter: Op(a) == a' takes no primed argument. */
export interface ParameterUse {
  /** The highest level that an argument may have. */
  limit: number;
  /** Whether the level of the argument counts for the operator. */
  counts: boolean;
}

const UNUSED: ParameterUse = { limit: TEMPORAL, counts: false };

/** Of a definition that was not linked yet, the worst is assumed. */
export function useOf({ parameters }: Linking, parameter: Parameter): ParameterUse {
  return parameters.get(parameter) ?? { limit: TEMPORAL, counts: true };
}

interface Declared {
  readonly name: string;
  readonly at: Place;
}

/** Runs `link` with more names, which may not stand for something else already. */
export function withNames<T extends Declared & Entry, Result>(
  linking: Linking,
  declared: readonly T[],
  link: () => Result,
): Result {
  const { scope, parameters } = linking;
  const added = declared.filter((each, index) => isFree(linking, each) && isFirst(linking, declared, index));
  const earlier = added.map(({ name }) => [name, scope.find(name)] as const);
  for (const each of added) {
    scope.set(each.name, each);
    if (each.kind === 'parameter') parameters.set(each, { ...UNUSED });
  }
  const result = link();
  scope.restore(earlier);
  return result;
}

/** Op(x, x) and \E x, x \in S bind one name twice. */
function isFirst({ problems }: Linking, declared: readonly Declared[], index: number): boolean {
  const { name, at } = declared[index] as Declared;
  if (declared.findIndex((each) => each.name === name) === index) return true;
  problems.push({ at, message: `"${name}" stands here twice`, expected: 'a name of its own for each thing' });
  return false;
}

/** Whether a name has no other meaning; if it has, that is reported. */
export function isFree({ scope, problems }: Linking, { name, at }: Declared): boolean {
  const known = scope.find(name);
  if (known === undefined) return true;
  const place = placeOfEntry(known);
  if (place?.source.isLibrary === true && !at.source.isLibrary) return true;
  problems.push({
    at,
    message: `"${name}" already has a meaning here: ${describeEntry(known, place, at)}`,
    expected: 'a name of its own for each thing; TLA+ has no shadowing',
  });
  return false;
}

function describeEntry(entry: Entry, place: Place | undefined, at: Place): string {
  if (entry.kind === 'built-in') return `the operator of ${entry.module}`;
  if (place === undefined) return `the ${entry.kind}`;
  const { line } = positionOf(place);
  return `the ${entry.kind} of line ${line}${place.source === at.source ? '' : ` of ${place.source.name}`}`;
}

/** Links the body of a definition, and finds out whether an instance needs a copy of it. */
export function withDefinition(linking: Linking, definition: Definition, link: () => void): void {
  const outer = linking.isOpen;
  linking.isOpen = false;
  link();
  if (linking.isOpen) linking.instances.open.add(definition);
  linking.isOpen ||= outer;
}

export function describeLevel(level: number): string {
  if (level === CONSTANT) return 'a constant';
  return level === 1 ? 'an expression about one state, without primes' : 'an expression about one step';
}
