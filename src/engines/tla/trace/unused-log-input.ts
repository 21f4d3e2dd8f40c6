/**
 * Accounts for the parts of a log that validation does not use. The search fills in whatever a line omits, so a state
 * or an argument under the wrong field name makes the line match more steps. A field is harmless logger metadata only
 * if neither its name nor its content refers to the specification.
 */
import { isMisspelling } from '../../../kernel/closest-name.ts';
import { formatList } from '../../../kernel/format.ts';
import type { UnusedInput } from '../../../kernel/verdict.ts';
import type { Specification } from '../names/specification.ts';
import type { Definition } from '../syntax/syntax-tree.ts';
import { argumentsOf } from './action-calls.ts';
import { FIELDS, isObject, type Logged, type TraceEvent, type TraceLog } from './events.ts';
import { parsePath } from './key-text.ts';

const LISTED_MAX = 10;
const NAME_LENGTH_MAX = 40;
const DEPTH_MAX = 3;

/** What a line could have said about its step, and did not. */
interface Omissions {
  readonly fields: readonly string[];
  readonly variables: readonly string[];
  readonly parameters: readonly string[];
  readonly actions: readonly string[];
  /** The strings and model values of the specification. */
  readonly names: ReadonlySet<string>;
}

/** Collects the unused input of any number of runs. */
export class UnusedLogInput {
  private readonly variables: readonly string[];
  private readonly names: ReadonlySet<string>;
  private readonly actions: ReadonlyMap<string, Definition>;
  private readonly ofRuns: UnusedInput[] = [];
  private readonly misplaced = new Map<string, UnusedInput>();
  private readonly metadata = new Set<string>();

  constructor({ variables, internOrder }: Specification, actions: ReadonlyMap<string, Definition>) {
    this.variables = variables.map(({ name }) => name);
    this.names = new Set(internOrder);
    this.actions = actions;
  }

  /** Returns whether all unused input of this run is harmless. */
  addRun(logs: readonly TraceLog[]): boolean {
    const before = this.ofRuns.length;
    const misplaced = new Set<string>();
    for (const { name, events } of logs) {
      if (events.length === 0)
        this.ofRuns.push({
          what: `The log ${name} is empty`,
          remedy: 'check that its process flushes the file, or omit the log if the process took no step',
        });
      for (const event of events) if (event.extra !== undefined) this.addFields(name, event, misplaced);
    }
    return this.ofRuns.length === before && misplaced.size === 0;
  }

  get entries(): readonly UnusedInput[] {
    const metadata = [...this.metadata].filter((field) => !this.misplaced.has(field)).slice(0, LISTED_MAX);
    const harmless = {
      what: `${metadata.length === 1 ? 'The field' : 'The fields'} ${formatList(metadata.map(quote))} of the log ${metadata.length === 1 ? 'was' : 'were'} not compared`,
      harmlessBecause: 'the specification has no such action, argument or variable',
    };
    return [
      ...[...this.ofRuns, ...this.misplaced.values()].slice(0, LISTED_MAX),
      ...(metadata.length > 0 ? [harmless] : []),
    ];
  }

  private addFields(log: string, event: TraceEvent, misplaced: Set<string>): void {
    const fields = Object.entries(event.extra ?? {}).filter(([field]) => !misplaced.has(field));
    if (fields.length === 0) return;
    const omissions = this.omissionsOf(event.reparse?.() ?? event);
    for (const [field, value] of fields) {
      const target = targetOf(field, value, omissions, 0);
      if (target === undefined) this.metadata.add(field);
      else misplaced.add(field);
      if (target !== undefined && !this.misplaced.has(field))
        this.misplaced.set(field, {
          what: `The field ${quote(field)} (${log}, line ${event.line}) was not compared`,
          remedy: `log it under "${target}", or remove it if it does not describe the step`,
        });
    }
  }

  private omissionsOf(event: TraceEvent): Omissions {
    const { action, args = [], state = {} } = event;
    const definition = action === undefined ? undefined : this.actions.get(action);
    const parameters = definition === undefined ? [] : argumentsOf(definition).map(({ name }) => name);
    return {
      fields: FIELDS.filter((field) => event[field] === undefined),
      variables: this.variables.filter((name) => !Object.hasOwn(state, name)),
      parameters: isObject(args)
        ? parameters.filter((name) => !Object.hasOwn(args, name))
        : parameters.slice(args.length),
      actions: action === undefined ? [...this.actions.keys()] : [],
      names: this.names,
    };
  }
}

/** The field of the log format in which the value seems to belong. Undefined for metadata. */
function targetOf(field: string, value: Logged, omissions: Omissions, depth: number): string | undefined {
  const { fields, variables, parameters, actions, names } = omissions;
  const name = parsePath(field)?.name ?? field;
  if (variables.includes(name)) return 'state';
  if (parameters.includes(name)) return 'args';
  if (typeof value === 'string' && actions.includes(value)) return 'action';
  const intended = fields.find((each) => isMisspelling(field, [each]));
  if (intended !== undefined && (intended !== 'state' || isObject(value))) return intended;
  if (Array.isArray(value)) {
    const isArgument = (item: Logged): boolean => typeof item !== 'string' || names.has(item);
    const fits = fields.includes('args') && value.length > 0 && value.length <= parameters.length;
    return fits && value.every(isArgument) ? 'args' : undefined;
  }
  if (!isObject(value) || depth === DEPTH_MAX) return undefined;
  for (const [key, inner] of Object.entries(value)) {
    const target = targetOf(key, inner, omissions, depth + 1);
    if (target !== undefined) return target;
  }
  return undefined;
}

function quote(field: string): string {
  return JSON.stringify(field.slice(0, NAME_LENGTH_MAX));
}
