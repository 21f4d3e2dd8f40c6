/** Renders the problems of a scan as SARIF 2.1.0. */
import { UNSAFE_UPGRADE } from '../../../engines/services/findings/upgrade-symptom.ts';
import { fingerprint } from '../../../kernel/canonical-json.ts';
import type { SourceLine } from './locator.ts';
import { INCOMPLETE, type Problem, UNTESTED } from './problems.ts';

const SCHEMA = 'https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json';

const RULES: Readonly<Record<Problem['kind'], string>> = {
  leak: 'A response leaks a value of another client.',
  race: 'Concurrent requests match no serial order.',
  'both-succeed': 'A request succeeds although its effect is lost.',
  'wrong-effect': 'A race changes the arguments of an outside call.',
  'duplicate-effect': 'A fault duplicates an outside call.',
  'lost-effect': 'A fault loses an outside call.',
  hang: 'A request gets no response.',
  deadlock: 'Concurrent requests deadlock.',
  error: 'A race causes a 5xx response.',
  'partial-write': 'A crash leaves a partial write.',
  'stale-cache': 'A race leaves a stale cache entry.',
  response: 'A response matches no serial order.',
  [UNSAFE_UPGRADE]: 'A mix of the old and the new version behaves as neither does alone, or the migration is unsafe.',
  [INCOMPLETE]: 'The scan is incomplete.',
  [UNTESTED]: 'The scan did not run this changed code.',
};

const FINDING_HELP =
  'Replay the finding with the command in its message. After a fix, run quorate scan --verify with its id.';
const HELP: Partial<typeof RULES> = {
  [UNTESTED]: 'Add a request that runs it to the recording, or list its file under scan.unrelated.',
  [INCOMPLETE]: 'The message names the cases without a result. Correct them or raise --seconds, and scan again.',
};

export function renderSarif(problems: readonly Problem[], version: string): string {
  const kinds = new Set(problems.map(({ kind }) => kind));
  const rules = [...kinds].map((id) => ({
    id,
    shortDescription: { text: RULES[id] },
    fullDescription: { text: RULES[id] },
    help: { text: HELP[id] ?? FINDING_HELP },
  }));
  const run = {
    tool: { driver: { name: 'quorate', version, rules } },
    invocations: [{ executionSuccessful: !kinds.has(INCOMPLETE) }],
    results: problems.map(({ id, identity, kind, level, message, location, related }) => ({
      ruleId: kind,
      level,
      message: messageOf(message),
      locations: [locationOf(location)],
      relatedLocations: related.map((each, index) => ({
        id: index + 1,
        ...locationOf(each),
        message: messageOf(each.text),
      })),
      // GitHub uses only the second key. Without it, it hashes the line, which distinct findings may share.
      partialFingerprints: { 'findingId/v1': id, primaryLocationLineHash: `${fingerprint(identity)}:1` },
    })),
  };
  return `${JSON.stringify({ $schema: SCHEMA, version: '2.1.0', runs: [run] }, undefined, 2)}\n`;
}

/** SARIF reads braces as placeholders (section 3.11.5), and brackets as links (section 3.11.6). */
function messageOf(text: string): object {
  return { text: text.replaceAll(/[{}]/g, '$&$&').replaceAll(/[\\[\]]/g, '\\$&') };
}

function locationOf({ path, line }: SourceLine): object {
  const uri = path.split('/').map(encodeURIComponent).join('/');
  return { physicalLocation: { artifactLocation: { uri, uriBaseId: '%SRCROOT%' }, region: { startLine: line } } };
}
