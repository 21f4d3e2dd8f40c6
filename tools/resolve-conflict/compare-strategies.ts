/** Runs a script of updates and merges under every strategy for its data family. */

import { reference } from '../../src/catalog/knowledge/bibliography.ts';
import type { ReferenceId } from '../../src/catalog/knowledge/knowledge.generated.ts';
import { libraryStrategies } from '../../src/engines/conflicts/libraries/catalog.ts';
import {
  buildScript,
  type CausalUpdate,
  observes,
  type Script,
} from '../../src/engines/conflicts/script/causal-script.ts';
import { evaluateStrategy, type Outcome } from '../../src/engines/conflicts/script/evaluate-strategy.ts';
import { areEqual, FAMILIES, type FamilyName, isWithin } from '../../src/engines/conflicts/script/families.ts';
import { markText } from '../../src/engines/conflicts/script/marked-text.ts';
import type { Step } from '../../src/engines/conflicts/script/steps.ts';
import { strategiesFor } from '../../src/engines/conflicts/script/strategies.ts';
import type { Json } from '../../src/kernel/canonical-json.ts';
import { fail, renderReceived } from '../../src/kernel/failure.ts';
import { plural } from '../../src/kernel/format.ts';
import type { ConflictReport, ConflictRequest } from './schema.ts';
import { chosenOutcome, scriptChoices } from './script-choices.ts';
import { WHOLE_VALUE_NOTE } from './version-summary.ts';

const FAMILY_NAMES = Object.keys(FAMILIES) as FamilyName[];

export async function compareStrategies(steps: readonly Step[], request: ConflictRequest): Promise<ConflictReport> {
  const choices = scriptChoices(request);
  const family = familyOf(steps);
  const isText = family === 'text';
  const hasAssignments = steps.some(({ isAssignment }) => isAssignment);
  if (hasAssignments && choices.dataType === 'text') failOnTextAssignment();
  // A library or CRDT name leaves the type open, and text cannot hold an array or an object.
  const hasItems = hasAssignments || steps.some(({ value }) => typeof value === 'object');
  const { steps: marked, decode } = isText
    ? markText(steps, choices.dataType === 'list' || (hasItems && choices.dataType !== 'text'))
    : { steps, decode: family === 'map' ? withoutRepeatedFields : (value: Json) => value };
  const script = buildScript(marked);
  const strategies = [
    ...(await libraryStrategies(choices.libraries, family, script)),
    ...strategiesFor(family, script),
  ];
  const outcomes = strategies.map((strategy) => evaluateStrategy(strategy, family, script));
  const chosen = chosenOutcome(outcomes, family, choices);
  const featured = choices.libraries.length > 1 ? outcomes.slice(0, choices.libraries.length) : [chosen];
  const written = new Map(steps.map(({ id, value, key }) => [id, value ?? key ?? null]));
  return {
    summary:
      summaryOf(outcomes, featured, family, decode) +
      (hasAssignments ? ASSIGNMENT_NOTE : '') +
      (choices.libraries.length > 0 && mayTie(script) ? REPLICA_ID_NOTE : '') +
      wholeValueNote(family, chosen),
    merged: decode(chosen.merged),
    converges: chosen.converges,
    lost_updates: chosen.lost.map(({ update, because }) => ({
      id: update.id,
      value: written.get(update.id) ?? null,
      because,
    })),
    comparison: outcomes.map((outcome) => comparedRow(outcome, script, decode)),
    evidence: [
      {
        kind: 'computation',
        claim: `Under ${chosen.strategy.name} ${chosen.converges ? 'all replicas end with the same value' : 'the replicas diverge'}.`,
        method: 'ran the script, then had every replica merge the others in a different order, one of them twice',
        result: `${plural(script.updates.length, 'update')} on ${plural(script.nodes.length, 'replica')}`,
      },
    ],
    assumptions: assumptionsOf(steps, family, choices.libraries.length > 0),
    references: (isText ? TEXT_PAPERS : TYPE_PAPERS).map(reference),
    next_steps: [],
  };
}

function failOnTextAssignment(): never {
  return fail('input/conflict', {
    message: 'set(index, value) assigns to a list element, which a text does not have',
    path: 'data_type',
    received: '"text"',
    expected: '"list"',
    nextStep: 'Set data_type="list", or write the edit as delete(index) and insert(index, text).',
  });
}

function wholeValueNote(family: FamilyName, { strategy, lost }: Outcome): string {
  return family === 'map' && strategy.name === 'lww' && lost.length > 0 ? WHOLE_VALUE_NOTE : '';
}

/** Only concurrent inserts, or concurrent writes that create or replace the same field, are ordered by replica ID. */
function mayTie({ updates }: Script): boolean {
  const writes = updates.filter(({ action }) => action === 'insert' || action === 'set' || action === 'write');
  const rootOf = ({ key = '' }: CausalUpdate): string | undefined => key.split('.')[0];
  return writes.some((later, index) =>
    writes.slice(0, index).some((earlier) => rootOf(earlier) === rootOf(later) && !observes(later, earlier)),
  );
}

const ASSIGNMENT_NOTE =
  ' The strategy automerge runs set as an assignment in place; the others delete the element and insert a new one.';

const REPLICA_ID_NOTE =
  ' If concurrent updates tie on one key or position, a library decides by replica ID, not by time. The ID is random by default, so a real run may choose the other winner or order.';

const TYPE_PAPERS: readonly ReferenceId[] = ['shapiro2011'];
const TEXT_PAPERS: readonly ReferenceId[] = ['shapiro2011', 'weidner2025'];

/** Libraries return a nested field both under its own path and inside its parent object. */
function withoutRepeatedFields(merged: Json): Json {
  const fields = Object.entries(merged as Readonly<Record<string, Json>>);
  const isRepeated = ([path, value]: [string, Json]): boolean =>
    fields.some(
      ([outer, object]) =>
        path !== outer && isWithin(path, outer) && areEqual(valueAt(object, path.slice(outer.length + 1)), value),
    );
  return Object.fromEntries(fields.filter((field) => !isRepeated(field)));
}

function valueAt(object: Json, path: string): Json | undefined {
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
  const mismatch = steps.findIndex(
    (step) => updates.includes(step) && !(first !== undefined && FAMILIES[first].actions.includes(step.action)),
  );
  return fail('input/conflict', {
    message: updates.length === 0 ? 'a script needs updates' : 'the updates belong to different data types',
    path: mismatch === -1 ? 'operations' : `operations[${mismatch}]`,
    received: renderReceived(mismatch === -1 ? 'only merges' : (steps[mismatch]?.action ?? '')),
    expected: FAMILY_NAMES.map((name) => `${FAMILIES[name].actions.join(' and ')} for a ${name}`).join(', '),
    nextStep: 'Send one script per replicated object.',
  });
}

function summaryOf(
  outcomes: readonly Outcome[],
  featured: readonly Outcome[],
  family: FamilyName,
  decode: (value: Json) => Json,
): string {
  const results = featured.map(
    (outcome) => `${outcome.strategy.name} gives ${renderReceived(decode(outcome.merged))}${describeProblems(outcome)}`,
  );
  const others = outcomes.filter((outcome) => !featured.includes(outcome) && describeProblems(outcome) !== '');
  // Readers would otherwise assume a timestamp per key, which loses less.
  const labelOf = ({ strategy: { name } }: Outcome): string =>
    name === 'lww' && family === 'map' ? 'lww on the whole map' : name;
  const compared = others.map((outcome) => `${labelOf(outcome)}${describeProblems(outcome)}`);
  return `${results.join('; ')}.${compared.length === 0 ? '' : ` For comparison: ${compared.join('; ')}.`}`;
}

const LISTED_IDS_MAX = 4;

function describeProblems({ converges, lost, anomalies }: Outcome): string {
  const ids = lost.slice(0, LISTED_IDS_MAX).map(({ update }) => update.id);
  const more = lost.length > ids.length ? ` and ${lost.length - ids.length} more` : '';
  const problems = [
    ...(converges ? [] : ['does not converge']),
    ...(lost.length === 0 ? [] : [`loses ${ids.join(', ')}${more}`]),
    ...anomalies,
  ];
  return problems.length === 0 ? '' : ` (${problems.join('; ')})`;
}

function comparedRow(
  { strategy, merged, beforeMerge: replicas, converges, afterMerge, lost, anomalies }: Outcome,
  { nodes }: Script,
  decode: (value: Json) => Json,
): NonNullable<ConflictReport['comparison']>[number] {
  return {
    strategy: strategy.name,
    merged: decode(merged),
    replicas: Object.fromEntries(nodes.map((name, node) => [name, decode(replicas[node] ?? null)])),
    converges,
    loses: lost.map(({ update }) => update.id),
    note: [
      strategy.semantics,
      ...anomalies,
      ...(converges ? [] : [`the replicas end with ${distinct(afterMerge.map(decode))}`]),
    ].join('; '),
  };
}

function distinct(values: readonly Json[]): string {
  return [...new Set(values.map(renderReceived))].join(' and ');
}

function assumptionsOf(steps: readonly Step[], family: FamilyName, hasLibraries: boolean): string[] {
  const hasTimestamps = steps.some(({ timestampMs }) => timestampMs !== undefined);
  return [
    hasTimestamps
      ? 'A step without a timestamp comes 1 ms after the previous one.'
      : 'Every step comes 1 ms after the previous one; write "A: write(x) @ 120" to model clock skew.',
    ...(hasLibraries
      ? ['The results come from the installed library versions; other versions may merge differently.']
      : []),
    ...(family === 'map' ? ['A key with dots is a path.'] : []),
    ...(family === 'text' ? ['Positions count code points, so an emoji is one character.'] : []),
  ];
}
