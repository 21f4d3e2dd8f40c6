/**
 * Determines which value a progress certificate vouches for. A certificate is n - f reports about earlier views, of
 * which f may be false.
 *
 * A chosen value leaves one of two kinds of evidence. If it was learned on the fast path, it appears in ⌈(n - f + 1)/2⌉
 * of any n - f reports, which only one value can. If it was learned from commit proofs, at least one report contains
 * its proof.
 *
 * In parameterized FaB as published (TDSC 2006), a certificate vouches for a value only if no other value has either
 * kind of evidence. Byzantine nodes can fabricate the first kind: an equivocating leader gets a commit proof for one
 * value to a correct acceptor, gets a second value accepted by the other acceptors, and completes the count with its
 * own report. Each value then excludes the other, and both exclude any third, so the certificate vouches for nothing
 * and the leader can never propose (Abraham, Gueta, Malkhi, Alvisi, Kotla, Martin, arXiv:1712.01367, section 3). More
 * reports might resolve this, but a leader cannot wait for more than n - f: the Byzantine node has replied, and the
 * missing node may be arbitrarily slow.
 *
 * The rule that restores liveness prefers the evidence from the higher view (Abraham, Gueta, Malkhi, Martin,
 * arXiv:1801.10022, section 2, Thelma). Within one view the proof wins, because a proof for v and a fast quorum for v'
 * would require a correct acceptor to accept both. A set of reports has the view of its oldest report, so f false views
 * cannot make it more recent than its correct reports.
 */
import type { CommitProof, FabConfig, Report } from './fab-paxos-state.ts';

type Verdict =
  /** The leader may propose any value. */
  | { readonly kind: 'any' }
  | { readonly kind: 'only'; readonly value: number }
  /** The leader cannot propose. Only the published rule returns this verdict. */
  | { readonly kind: 'none' };

const ANY: Verdict = { kind: 'any' };
const NONE: Verdict = { kind: 'none' };

export function verdictOf(certificate: readonly Report[], config: FabConfig): Verdict {
  const counted = mostReported(certificate, config.vouchingReports);
  if (config.vouching === 'reports_alone') return counted === undefined ? ANY : only(counted.value);
  const proof = highestProof(certificate);
  if (config.vouching === 'no_other_value') return publishedVerdict(certificate, counted?.value);
  if (counted === undefined) return proof === null ? ANY : only(proof.value);
  return proof !== null && proof.view >= counted.view ? only(proof.value) : only(counted.value);
}

/** Whether the certificate allows the value in its view. */
export function vouchesFor(certificate: readonly Report[], value: number, config: FabConfig): boolean {
  const verdict = verdictOf(certificate, config);
  return verdict.kind === 'any' || (verdict.kind === 'only' && verdict.value === value);
}

/** Whether these are n - f valid reports for `view` from distinct nodes. */
export function isCertificate(certificate: readonly Report[], view: number, config: FabConfig): boolean {
  const areValid = certificate.every((report) => report.view === view && isValidReport(report, config));
  const nodes = new Set(certificate.map(({ node }) => node));
  return areValid && certificate.length === config.certificateSize && nodes.size === certificate.length;
}

export function isValidReport({ view, acceptedView, proof }: Report, config: FabConfig): boolean {
  return acceptedView < view && (proof === null || (proof.view < view && isProof(proof, config)));
}

export function isProof({ signers }: CommitProof, { commitQuorum }: FabConfig): boolean {
  return new Set(signers).size >= commitQuorum;
}

function only(value: number): Verdict {
  return { kind: 'only', value };
}

interface ReportedValue {
  readonly value: number;
  readonly view: number;
}

/**
 * Finds the value that appears in `needed` reports (at most one can), and the highest view that `needed` of them reach.
 */
function mostReported(certificate: readonly Report[], needed: number): ReportedValue | undefined {
  for (const { accepted } of certificate) {
    if (accepted === null) continue;
    const views = certificate.filter((each) => each.accepted === accepted).map((each) => each.acceptedView);
    const view = views.sort((a, b) => b - a)[needed - 1];
    if (view !== undefined) return { value: accepted, view };
  }
  return undefined;
}

function highestProof(certificate: readonly Report[]): CommitProof | null {
  let highest: CommitProof | null = null;
  for (const { proof } of certificate) if (proof !== null && proof.view > (highest?.view ?? -1)) highest = proof;
  return highest;
}

/** The rule as published. */
function publishedVerdict(certificate: readonly Report[], counted: number | undefined): Verdict {
  const candidates = certificate.flatMap(({ proof }) => proof?.value ?? []);
  if (counted !== undefined) candidates.push(counted);
  const [first] = candidates;
  if (first === undefined) return ANY;
  return candidates.every((value) => value === first) ? only(first) : NONE;
}
