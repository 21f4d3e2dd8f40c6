/**
 * From a request to the transition system that is explored: a cluster of a protocol or a reference model, with the
 * properties that were asked for.
 */
import { fail, renderReceived } from '../../kernel/failure.ts';
import { protocolNamed } from '../protocols/catalogue.ts';
import type { AnyDefinition } from '../protocols/definition.ts';
import { readSettings } from '../protocols/settings.ts';
import { actorSystem } from './actors/actor-system.ts';
import { PromptSystem } from './actors/prompt-system.ts';
import type { CheckRequest, Subject } from './check-request.ts';
import { CLIENT_GUARD, clientGuard } from './cluster/client-guard.ts';
import { protocolCluster } from './cluster/protocol-cluster.ts';
import { writtenProperty } from './expressions/compile-invariant.ts';
import { afterSteps } from './first-steps.ts';
import { modelNamed } from './models/catalogue.ts';
import { Successors } from './successors.ts';
import type { StateDescription, SystemProperty, TransitionSystem } from './transition-system.ts';
import { derivedSystem } from './transition-system.ts';

export interface PreparedSubject {
  readonly system: TransitionSystem;
  readonly title: string;
  /** Of a protocol. */
  readonly definition?: AnyDefinition;
  readonly config?: unknown;
  /** Names of the subject's own properties. */
  readonly ownProperties: readonly string[];
  /** Names of `sometimes` properties that are tracked to detect a vacuous search, but not reported. */
  readonly guards: readonly string[];
  /** Names of properties that single states and steps cannot show: they need the memory of a whole run. */
  readonly notJudged: readonly string[];
  /** Simplifications that make the space smaller, in words. */
  readonly abstractions: readonly string[];
}

/** Fails where the parts of the request cannot go together. */
export function prepareSubject(request: CheckRequest): PreparedSubject {
  const prepared = request.subject.kind === 'model' ? prepareModel(request.subject) : prepareCluster(request.subject);
  const { system } = prepared;
  const names = Object.keys(initialState(system));
  const written = request.properties.map((text, index) => writtenProperty(system, text, `properties[${index}]`, names));
  const offered = system.properties.filter(({ name }) => name !== CLIENT_GUARD);
  const own = request.only === undefined ? offered : chosenFrom(offered, request.only);
  const guards = system.properties.filter((property) => property.kind === 'sometimes' && !own.includes(property));
  const judged = derivedSystem(system, { properties: [...own, ...written, ...guards] });
  const { firstSteps = [] } = request;
  return {
    ...prepared,
    ownProperties: offered.map(({ name }) => name),
    guards: guards.map(({ name }) => name),
    system: firstSteps.length === 0 ? judged : afterSteps(judged, firstSteps),
  };
}

type Prepared = Omit<PreparedSubject, 'ownProperties' | 'guards'>;

function prepareModel({ model, config }: Subject & { readonly kind: 'model' }): Prepared {
  const definition = modelNamed(model);
  const settings = readSettings(definition.name, definition.settings, config, 'config');
  return { system: definition.build(settings), title: definition.title, notJudged: [], abstractions: [] };
}

function prepareCluster({ cluster }: Subject & { readonly kind: 'protocol' }): Prepared {
  const definition = protocolNamed(cluster.protocol);
  const config = definition.configure({
    nodes: cluster.nodes,
    settings: cluster.settings,
    ...(cluster.variant === undefined ? {} : { variant: cluster.variant }),
  });
  const model = protocolCluster(definition, config, cluster);
  const whole = actorSystem({ ...model, properties: [...model.properties, ...clientGuard(definition, cluster)] });
  const judged = new Set(model.properties.map(({ name }) => name));
  const all = definition.protocol.properties(config).map(({ name }) => name);
  return {
    system: cluster.bounds.lateStepsMax === undefined ? whole : new PromptSystem(whole, cluster.bounds.lateStepsMax),
    title: definition.title,
    definition,
    config,
    notJudged: all.filter((name) => !judged.has(name)),
    abstractions: [
      cluster.bounds.lateStepsMax === undefined ? NO_CLOCK : PROMPT,
      ...ABSTRACTIONS,
      ...(cluster.takesIdleDeliveries === true ? [] : [IDLE_DELIVERIES]),
    ],
  };
}

const NO_CLOCK = 'There is no clock: an armed timer may fire at any time, and a message may take arbitrarily long.';

const PROMPT =
  'There is no clock: an armed timer may fire at any time, but not before all prompt messages have arrived.';

const ABSTRACTIONS: readonly string[] = [
  'A step is atomic: its writes are durable at once, and a node crashes between steps.',
  'Requests and answers between clients and nodes arrive immediately.',
];

const IDLE_DELIVERIES =
  'Deliveries that change nothing and send nothing are skipped: the message may as well stay in flight.';

function chosenFrom(properties: readonly SystemProperty[], names: readonly string[]): readonly SystemProperty[] {
  return names.map(
    (name, index) => properties.find((property) => property.name === name) ?? failUnknown(properties, name, index),
  );
}

function failUnknown(properties: readonly SystemProperty[], name: string, index: number): never {
  return fail('input/invalid', {
    message: 'unknown property',
    path: `only[${index}]`,
    received: renderReceived(name),
    expected: `one of ${properties.map((property) => property.name).join(', ')}`,
    nextStep: 'Give one of these, or leave `only` out to judge them all.',
  });
}

function initialState(system: TransitionSystem): StateDescription {
  const successors = new Successors(system.width);
  system.initial(successors);
  return system.describeState(successors.words, 0);
}
