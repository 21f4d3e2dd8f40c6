/**
 * A bug variant only manifests under certain conditions: `forgets-vote` needs a crash. Each variant records a search that
 * finds it (`Mistake.check`), and a call inherits from that search whatever the caller left unset.
 */

import { protocolNamed } from '../../src/engines/protocols/catalogue.ts';
import type { AnyDefinition } from '../../src/engines/protocols/definition.ts';
import type { Mistake, PathSearch } from '../../src/engines/protocols/kit/mistake.ts';
import { defined } from '../../src/kernel/defined.ts';
import { DEFAULT_BOUNDS, defaultNodes } from './request.ts';
import { DEFAULT_NETWORK, MESSAGES_PER_LINK_MAX, type ModelCheckToolRequest } from './schema.ts';

type Input = ModelCheckToolRequest;
type Subject = Pick<Input, 'protocol' | 'variant'>;
type Arguments = Partial<
  Pick<Input, 'nodes' | 'settings' | 'network' | 'bounds' | 'faults' | 'operations' | 'first_steps'>
>;

export interface Completed {
  readonly input: Input;
  /** A sentence that names what was added; empty if nothing was. */
  readonly note: string;
}

export function withVariantDefaults(input: Input): Completed {
  const known = knownSearch(input);
  const needed = known === undefined ? simulatedFaults(input) : isUnconstrained(input, known) ? known : widening(known);
  const added = unsetIn(input, needed);
  const completed = { ...input, ...added };
  for (const group of ['settings', 'bounds', 'faults'] as const)
    if (added[group] !== undefined) Object.assign(completed, { [group]: { ...input[group], ...added[group] } });
  const names = assignmentsOf(added);
  return { input: completed, note: names.length === 0 ? '' : `Added for ${input.variant}: ${names.join(', ')}.` };
}

/** The arguments of the recorded search for the variant of `input`; undefined if it has none. */
export function knownSearch(subject: Subject): Arguments | undefined {
  const check = mistakeOf(subject)?.check;
  return typeof check === 'object' ? argumentsOf(protocolNamed(subject.protocol ?? ''), check) : undefined;
}

function mistakeOf({ protocol, variant }: Subject): Mistake<unknown> | undefined {
  if (protocol === undefined || variant === undefined) return undefined;
  return protocolNamed(protocol).variants.find(({ name }) => name === variant);
}

/** For a variant that only the simulator is known to find. Its network faults need no budget: any message may be late. */
function simulatedFaults(subject: Subject): Arguments {
  const crashes = (mistakeOf(subject)?.search.faults ?? []).filter((fault) => fault.kind === 'crash');
  if (crashes.length === 0) return {};
  return { faults: crashes.some(({ losesDisk }) => losesDisk) ? { disk_losses: 1 } : { crashes: 1 } };
}

function argumentsOf(definition: AnyDefinition, check: PathSearch): Arguments {
  const { bounds, faults = {} } = check;
  return defined({
    nodes: check.nodes === defaultNodes(definition) ? undefined : check.nodes,
    settings: check.settings,
    network: check.network,
    bounds: defined({
      max_term: bounds.termMax,
      messages_per_link: bounds.messagesPerLinkMax ?? MESSAGES_PER_LINK_MAX,
      timeouts: bounds.timeoutsMax,
      late_steps: bounds.lateStepsMax,
      attempts: bounds.attemptsMax,
    }),
    faults: defined({
      crashes: faults.crashes,
      disk_losses: faults.diskLosses,
      losses: faults.losses,
      partitions: faults.partitions,
    }),
    // No recorded search has an administrative command, whose nodes would have to be named.
    operations: check.operations?.map((commands) => commands.map((command) => ({ ...command, nodes: undefined }))),
    first_steps: check.firstSteps && [...check.firstSteps],
  });
}

/** Whether the caller said nothing that the narrow bounds of the recorded search could contradict. */
function isUnconstrained(input: Input, known: Arguments): boolean {
  const own = [input.bounds, input.operations, input.settings, input.first_steps, input.only];
  const nodes = known.nodes ?? defaultNodes(protocolNamed(input.protocol ?? ''));
  return own.every((each) => each === undefined) && input.properties.length === 0 && (input.nodes ?? nodes) === nodes;
}

/** The parts of a recorded search that allow more than the defaults do, and so cannot hide a violation. */
function widening({ settings, network, bounds = {}, faults, operations }: Arguments): Arguments {
  const wider = (name: keyof typeof DEFAULT_BOUNDS): number | undefined =>
    (bounds[name] ?? 0) > DEFAULT_BOUNDS[name] ? bounds[name] : undefined;
  return defined({
    settings,
    network,
    bounds: defined({
      max_term: wider('max_term'),
      messages_per_link: wider('messages_per_link'),
      attempts: wider('attempts'),
    }),
    faults,
    operations,
  });
}

function unsetIn(input: Input, known: Arguments): Arguments {
  const unsetOf = <Group extends object>(given: Group | undefined, needed: Group | undefined): Group | undefined => {
    const unset = Object.entries(needed ?? {}).filter(([name]) => given?.[name as keyof Group] === undefined);
    return unset.length === 0 ? undefined : (Object.fromEntries(unset) as Group);
  };
  return defined({
    nodes: input.nodes === undefined ? known.nodes : undefined,
    settings: unsetOf(input.settings, known.settings),
    network: input.network === DEFAULT_NETWORK ? known.network : undefined,
    bounds: unsetOf(input.bounds, withoutDefaults(known.bounds)),
    faults: unsetOf(input.faults, known.faults),
    operations: input.operations === undefined ? known.operations : undefined,
    first_steps: input.first_steps === undefined ? known.first_steps : undefined,
  });
}

function withoutDefaults(bounds: Arguments['bounds'] = {}): Arguments['bounds'] {
  const defaults: Readonly<Record<string, number>> = DEFAULT_BOUNDS;
  return Object.fromEntries(Object.entries(bounds).filter(([name, value]) => value !== defaults[name]));
}

/** `faults.crashes=1`; lists are only named, since the answer's `bounds` spell them out. */
function assignmentsOf(added: Arguments): string[] {
  return Object.entries(added).flatMap(([name, value]: [string, unknown]) => {
    if (Array.isArray(value)) return [name];
    if (typeof value !== 'object' || value === null) return [`${name}=${String(value)}`];
    return Object.entries(value).map(([key, each]) => `${name}.${key}=${String(each)}`);
  });
}
