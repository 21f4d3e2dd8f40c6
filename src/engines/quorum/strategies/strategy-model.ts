/**
 * Chooses the variables of a strategy's linear program for each side, and builds the program.
 *
 * A plain tree without latency gets one variable per branch (`strategy-tree.ts`). Everything else (repeated nodes,
 * votes, latency, f-resilient sets) gets one variable per contact set: enumerated if possible, otherwise generated on
 * demand (`strategy-generation.ts`).
 */

import { nodesOf } from '../expressions/expression.ts';
import type { Column, LinearProgram } from './linear-program.ts';
import type { Coefficients, Side, WorkloadShare } from './strategy-coefficients.ts';
import { type ContactsOptions, listSets, type SideContacts } from './strategy-contacts.ts';
import type { StrategyGoal } from './strategy-problem.ts';
import { type Contacts, contactColumn, layoutOf, loadColumns, type ProgramLayout, rowsOf } from './strategy-program.ts';
import type { ContactSet } from './strategy-resilient-sets.ts';
import { type Branches, groupsOf, type Tree, treesOf } from './strategy-symmetry.ts';
import { type Activation, treeProgram } from './strategy-tree.ts';

export type UsedSides = Readonly<Partial<Record<Side, SideContacts>>>;

export interface StrategyModel {
  readonly layout: ProgramLayout;
  readonly trees: readonly Tree[];
  /** Sides with one variable per contact set. */
  readonly listed: readonly ListedSide[];
  readonly byLatency: boolean;
}

export interface ListedSide {
  readonly side: Side;
  readonly contacts: SideContacts;
  readonly sets: readonly ContactSet[];
  readonly isComplete: boolean;
}

/** A program and the meaning of its variables, in order: load variables, branches, then the sets of each side. */
export interface BuiltProgram<T> {
  readonly program: LinearProgram<T>;
  readonly activations: ReadonlyMap<Branches, Activation>;
  readonly firstSetVariable: number;
}

export function modelOf(
  goal: StrategyGoal,
  sides: UsedSides,
  shares: readonly WorkloadShare[],
  options: ContactsOptions,
): StrategyModel {
  const used = (['reads', 'writes'] as const).flatMap((side) => {
    const contacts = sides[side];
    return contacts === undefined ? [] : [{ side, contacts }];
  });
  const trees = options.byLatency ? [] : plainTrees(used, options);
  const listed = used
    .filter(({ side }) => !trees.some((tree) => tree.side === side))
    .map(({ side, contacts }) => ({ side, contacts, ...setsOf(contacts, options) }));
  const mentioned = nodesOfSides(used);
  const layout = layoutOf({
    objective: goal.optimize,
    sides: used.map(({ side }) => side),
    limits: {
      load: goal.loadLimit !== undefined,
      network: goal.networkLimit !== undefined,
      latency: goal.latencyLimitMs !== undefined,
    },
    fractions: shares.length,
    // If one side uses explicit sets, the symmetry of the other side's tree may not be a symmetry of the system.
    groups: listed.length === 0 ? groupsOf(trees) : mentioned.map((node) => [node]),
  });
  return { layout, trees, listed, byLatency: options.byLatency };
}

type UsedSide = { readonly side: Side; readonly contacts: SideContacts };

/** The trees of both sides with their common symmetry, or the tree of one side without symmetry reduction. */
function plainTrees(used: readonly UsedSide[], { system }: ContactsOptions): readonly Tree[] {
  const sides = used.flatMap(({ side, contacts: { expression } }) =>
    expression === undefined ? [] : [{ side, expression }],
  );
  const jointTrees = sides.length === used.length ? treesOf(sides, system, true) : undefined;
  return jointTrees ?? sides.flatMap((side) => treesOf([side], system, false) ?? []);
}

/** All sets if they can be enumerated; otherwise none, and column generation supplies them. */
function setsOf(contacts: SideContacts, options: ContactsOptions): Pick<ListedSide, 'sets' | 'isComplete'> {
  const sets = listSets(contacts, options);
  return { sets: sets ?? [], isComplete: sets !== undefined };
}

function nodesOfSides(used: readonly UsedSide[]): readonly number[] {
  const nodes = used.flatMap(({ contacts: { quorums } }) => nodesOf(quorums));
  return [...new Set(nodes)].sort((a, b) => a - b);
}

export function buildProgram<T>(model: StrategyModel, coefficients: Coefficients<T>): BuiltProgram<T> {
  const { layout, trees, listed } = model;
  const loads = loadColumns(layout, coefficients);
  const branches = treeProgram(trees, layout, coefficients, loads.length);
  const toColumn = setColumnBuilder(model, coefficients);
  const sets = listed.flatMap(({ side, sets: members }) => members.map((set) => toColumn(side, set)));
  return {
    program: {
      rows: [...rowsOf(layout, coefficients), ...branches.rows],
      columns: [...loads, ...branches.columns, ...sets],
    },
    activations: branches.activations,
    firstSetVariable: loads.length + branches.columns.length,
  };
}

/** Returns a function that builds the column of a contact set. */
export function setColumnBuilder<T>(
  { layout, byLatency }: StrategyModel,
  coefficients: Coefficients<T>,
): (side: Side, set: ContactSet) => Column<T> {
  const { field } = coefficients;
  const groupOf = new Map(layout.groups.flatMap((nodes, group) => nodes.map((node) => [node, group] as const)));
  return (side, { nodes, latencyMs }) => {
    const contacts: Contacts<T> = {
      side,
      groups: nodes.map((node) => groupOf.get(node) ?? 0),
      amounts: nodes.map(() => field.of(1)),
      size: field.of(nodes.length),
      ...(byLatency ? { latency: coefficients.latency(latencyMs) } : {}),
    };
    return contactColumn(layout, coefficients, contacts, [{ row: layout.sideRow[side] ?? 0, value: field.of(1) }]);
  };
}
