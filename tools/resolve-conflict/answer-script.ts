/**
 * A script of updates and merges, played under every strategy that keeps such a thing.
 */

import { reference } from '../../src/catalog/knowledge/bibliography.ts';
import type { ReferenceId } from '../../src/catalog/knowledge/knowledge.generated.ts';
import { libraryStrategies } from '../../src/engines/conflicts/libraries/catalogue.ts';
import { areEqual, FAMILIES, type FamilyName, isWithin } from '../../src/engines/conflicts/script/families.ts';
import { judgeStrategy, type Outcome } from '../../src/engines/conflicts/script/judge-strategy.ts';
import { knownUpdates, type Script } from '../../src/engines/conflicts/script/known-updates.ts';
import { markText } from '../../src/engines/conflicts/script/marked-text.ts';
import type { Step } from '../../src/engines/conflicts/script/steps.ts';
import { strategiesFor } from '../../src/engines/conflicts/script/strategies.ts';
import type { Json } from '../../src/kernel/canonical-json.ts';
import { fail, renderReceived } from '../../src/kernel/failure.ts';
import { plural } from '../../src/kernel/format.ts';
import type { ConflictReport, ConflictRequest } from './schema.ts';
import { chosenOutcome, scriptChoices } from './script-choices.ts';

const FAMILY_NAMES = Object.keys(FAMILIES) as FamilyName[];

export async function answerScript(steps: readonly Step[], request: ConflictRequest): Promise<ConflictReport> {
  const choices = scriptChoices(request);
  const family = familyOf(steps);
  const isText = family === 'text';
  const { steps: marked, shown } = isText
    ? markText(steps, choices.dataType === 'list')
    : { steps, shown: family === 'map' ? withoutRepeatedFields : (value: Json) => value };
  const script = knownUpdates(marked);
  const strategies = [
    ...(await libraryStrategies(choices.libraries, family, script)),
    ...strategiesFor(family, script),
  ];
  const outcomes = strategies.map((strategy) => judgeStrategy(strategy, family, script));
  const chosen = chosenOutcome(outcomes, family, choices);
  const written = new Map(steps.map(({ id, value, key }) => [id, value ?? key ?? null]));
  return {
    summary: summaryOf(
      outcomes,
      choices.libraries.length > 1 ? outcomes.slice(0, choices.libraries.length) : [chosen],
      shown,
    ),
    merged: shown(chosen.merged),
    converges: chosen.converges,
    lost_updates: chosen.lost.map(({ update, because }) => ({
      id: update.id,
      value: written.get(update.id) ?? null,
      because,
    })),
    comparison: outcomes.map((outcome) => comparedRow(outcome, script, shown)),
    evidence: [
      {
        kind: 'computation',
        claim: `Under ${chosen.strategy.name} ${chosen.converges ? 'all replicas end with the same value' : 'the replicas stay different'}.`,
        method:
          'the script was played, then every replica merged the others, each in another order and one of them twice',
        result: `${plural(script.updates.length, 'update')} on ${plural(script.nodes.length, 'replica')}`,
      },
    ],
    assumptions: assumptionsOf(steps, family, choices.libraries.length > 0),
    references: (isText ? TEXT_PAPERS : TYPE_PAPERS).map(reference),
    next_steps: [],
  };
}

const TYPE_PAPERS: readonly ReferenceId[] = ['shapiro2011'];
const TEXT_PAPERS: readonly ReferenceId[] = ['shapiro2011', 'weidner2025'];

/** Libraries show a field by itself and within the object around it. */
function withoutRepeatedFields(merged: Json): Json {
  const fields = Object.entries(merged as Readonly<Record<string, Json>>);
  const isRepeated = ([path, value]: [string, Json]): boolean =>
    fields.some(
      ([outer, object]) =>
        path !== outer && isWithin(path, outer) && areEqual(memberAt(object, path.slice(outer.length + 1)), value),
    );
  return Object.fromEntries(fields.filter((field) => !isRepeated(field)));
}

function memberAt(object: Json, path: string): Json | undefined {
  return path
    .split('.')
    .reduce<Json | undefined>((at, name) => (at as Readonly<Record<string, Json>> | undefined)?.[name], object);
}

function familyOf(steps: readonly Step[]): FamilyName {
  const updates = steps.filter(({ action }) => action !== 'merge' && action !== 'sync');
  const family = FAMILY_NAMES.find((name) => updates.every(({ action }) => FAMILIES[name].actions.includes(action)));
  if (family !== undefined && updates.length > 0) return family;
  const first = FAMILY_NAMES.find(
    (name) => updates[0] !== undefined && FAMILIES[name].actions.includes(updates[0].action),
  );
  const odd = steps.findIndex(
    (step) => updates.includes(step) && !(first !== undefined && FAMILIES[first].actions.includes(step.action)),
  );
  return fail('input/conflict', {
    message: updates.length === 0 ? 'a script needs updates' : 'the updates belong to different kinds of data',
    path: odd === -1 ? 'operations' : `operations[${odd}]`,
    received: renderReceived(odd === -1 ? 'merges alone' : (steps[odd]?.action ?? '')),
    expected: FAMILY_NAMES.map((name) => `${FAMILIES[name].actions.join(' and ')} for a ${name}`).join(', '),
    nextStep: 'Send one script for each thing that is replicated.',
  });
}

function summaryOf(outcomes: readonly Outcome[], told: readonly Outcome[], shown: (value: Json) => Json): string {
  const results = told.map(
    (outcome) => `${outcome.strategy.name} gives ${renderReceived(shown(outcome.merged))}${faultsOf(outcome)}`,
  );
  const others = outcomes.filter((outcome) => !told.includes(outcome) && faultsOf(outcome) !== '');
  const compared = others.map((outcome) => `${outcome.strategy.name}${faultsOf(outcome)}`);
  return `${results.join('; ')}.${compared.length === 0 ? '' : ` For comparison: ${compared.join('; ')}.`}`;
}

const IDS_SHOWN_MAX = 4;

function faultsOf({ converges, lost, flaws }: Outcome): string {
  const ids = lost.slice(0, IDS_SHOWN_MAX).map(({ update }) => update.id);
  const more = lost.length > ids.length ? ` and ${lost.length - ids.length} more` : '';
  const faults = [
    ...(converges ? [] : ['does not converge']),
    ...(lost.length === 0 ? [] : [`loses ${ids.join(', ')}${more}`]),
    ...flaws,
  ];
  return faults.length === 0 ? '' : ` (${faults.join('; ')})`;
}

function comparedRow(
  { strategy, merged, shown: replicas, converges, ends, lost, flaws }: Outcome,
  { nodes }: Script,
  shown: (value: Json) => Json,
): NonNullable<ConflictReport['comparison']>[number] {
  return {
    strategy: strategy.name,
    merged: shown(merged),
    replicas: Object.fromEntries(nodes.map((name, node) => [name, shown(replicas[node] ?? null)])),
    converges,
    loses: lost.map(({ update }) => update.id),
    note: [
      strategy.decides,
      ...flaws,
      ...(converges ? [] : [`here replicas end with ${distinct(ends.map(shown))}`]),
    ].join('; '),
  };
}

function distinct(values: readonly Json[]): string {
  return [...new Set(values.map(renderReceived))].join(' and ');
}

function assumptionsOf(steps: readonly Step[], family: FamilyName, hasLibraries: boolean): string[] {
  const areTimed = steps.some(({ timestampMs }) => timestampMs !== undefined);
  return [
    areTimed
      ? 'A step without a timestamp comes 1 ms after the previous one.'
      : 'Every step comes 1 ms after the previous one; with "A: write(x) @ 120" clocks can differ.',
    ...(hasLibraries ? ['The libraries are those that are installed here; other versions may merge differently.'] : []),
    ...(family === 'map' ? ['A key with dots is a path.'] : []),
    ...(family === 'text' ? ['Positions count characters, an emoji as one.'] : []),
  ];
}
