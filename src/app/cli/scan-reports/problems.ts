/** Converts the result of a scan to the problems that its CI reports list. */
import type { ScanDetails, ScanFinding } from '../../../../tools/test-service/scan/schema.ts';
import { shellQuote } from '../../../kernel/shell-words.ts';
import type { VerdictStatus } from '../../../kernel/verdict.ts';
import type { Locator, SourceLine } from './locator.ts';

export const INCOMPLETE = 'incomplete-scan';
export const UNSAFE_UPGRADE = 'unsafe-upgrade';

export interface ScanOutcome {
  readonly verdict: VerdictStatus;
  readonly summary: string;
  /** Absent if the scan ended with an error, or tested an upgrade. */
  readonly scan?: ScanDetails | undefined;
}

export interface Problem {
  readonly id: string;
  readonly kind: ScanFinding['kind'] | typeof INCOMPLETE | typeof UNSAFE_UPGRADE;
  readonly title: string;
  readonly message: string;
  readonly location: SourceLine;
  /** The other statements of the conflict. */
  readonly related: readonly (SourceLine & { readonly text: string })[];
}

/** An incomplete scan is a problem too, because CI shows an empty report as a pass. */
export function problemsOf({ verdict, summary, scan }: ScanOutcome, locator: Locator): Problem[] {
  if (verdict === 'violated' && scan === undefined)
    return [
      {
        id: UNSAFE_UPGRADE,
        kind: UNSAFE_UPGRADE,
        title: 'The upgrade is unsafe',
        message: summary,
        location: locator.testFile,
        related: [],
      },
    ];
  const findings = (scan?.findings ?? []).map((finding) => problemOf(finding, locator));
  const gaps = Object.entries(gapsOf(scan)).flatMap(([label, items]) => items.map((item) => `${label}: ${item}`));
  if (verdict !== 'unknown' && gaps.length === 0) return findings;
  const incomplete: Problem = {
    id: INCOMPLETE,
    kind: INCOMPLETE,
    title: 'The scan is incomplete',
    message: [`Verdict: ${verdict}. ${summary}`, ...gaps].join('\n'),
    location: locator.testFile,
    related: [],
  };
  return [incomplete, ...findings];
}

export function gapsOf(scan: ScanDetails | undefined): Record<string, readonly string[]> {
  if (scan === undefined) return {};
  return { 'Not replayed': scan.not_replayed, Undecided: scan.undecided, 'Not reached': scan.not_reached };
}

export function titleOf({ kind, requests }: ScanFinding): string {
  return `${kind}: ${requests[0]}`;
}

export function statementsOf({ conflict }: ScanFinding): NonNullable<ScanFinding['conflict']>['statements'] {
  return conflict?.statements.concat(conflict.write ?? []) ?? [];
}

/** The lines that a reader needs to reproduce or accept the finding. */
export function footerOf({ id, requests, secrets, scenario_file: scenario }: ScanFinding): string[] {
  return [
    `Cases: ${requests.join('; ')}`,
    ...(scenario === undefined ? [] : [`Reproduce: quorate test --scenario ${shellQuote(scenario)}`]),
    ...(secrets.length === 0 ? [] : [`Required variables: ${secrets.join(', ')}`]),
    `ID: ${id}`,
  ];
}

function problemOf(finding: ScanFinding, locator: Locator): Problem {
  const { id, kind, text, rows, exception, conflict } = finding;
  const statements = statementsOf(finding).map(({ step, text: statement, source }) => ({
    text: `Step ${step}: ${statement}${source === undefined ? '' : ` (${source})`}`,
    location: source === undefined ? undefined : locator.locate(source),
  }));
  const located = statements.flatMap((each) => (each.location ? { ...each.location, text: each.text } : []));
  const lines = [
    text,
    ...rows,
    exception,
    conflict?.text,
    ...statements.map((each) => each.text),
    ...footerOf(finding),
  ];
  return {
    id,
    kind,
    title: titleOf(finding),
    message: lines.filter(Boolean).join('\n'),
    // The last statement completes the conflict. GitHub rejects a result without a location.
    location: located.at(-1) ?? locator.testFile,
    related: located.slice(0, -1),
  };
}
