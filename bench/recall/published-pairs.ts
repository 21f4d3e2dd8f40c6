/** Pairs each published race between requests with the release that fixed it. */
import { cp, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { FINDINGS_FOLDER } from '../../src/engines/services/model/service-plan.ts';
import { APPLICATIONS } from '../applications/catalog.ts';
import { install } from '../applications/install.ts';
import { ROOT } from '../run-test-command.ts';
import type { Pair, PairBench } from './pair.ts';

interface Race extends Required<Pick<Pair, 'finding' | 'damage'>> {
  /** The case that has the bug. */
  readonly only: string;
}

const pairOf = (route: string): string => `${route} and ${route}`;

/** The other cases of the applications benchmark need a fault, or race between workers. */
export const RACES: Readonly<Record<string, Race>> = {
  wagtail: {
    // Both releases also have a race in the search index.
    finding: /error-(?!wagtailsearch)\S+ in POST \/admin\/pages\/add/,
    only: pairOf('POST /admin/pages/add/wagtailcore/page/:id/'),
    damage: ['500'],
  },
  oscar: {
    finding: /deadlock-partner-stockrecord/,
    only: pairOf('POST /checkout/preview/'),
    damage: ['partner_stockrecord'],
  },
  vendure: {
    // Both releases also lose an update of the stock.
    finding: /race-(?!stock-level).*addPaymentToOrder\) and .*addPaymentToOrder/,
    only: pairOf('POST /shop-api (addPaymentToOrder)'),
    damage: ['promotion', 'coupon', 'payment'],
  },
  'better-auth': {
    finding: /race-.*magic-link\/verify twice/,
    only: 'GET /api/auth/magic-link/verify twice',
    damage: ['session', 'verification'],
  },
  'spring-session': {
    finding: /error-spring-session-attributes/,
    only: 'POST /session/cart/mug twice',
    damage: ['500'],
  },
  kinto: {
    finding: /error-.* in DELETE \S+\/records\/:id twice/,
    only: 'DELETE /v1/buckets/blog/collections/posts/records/:id twice',
    damage: ['500', '503'],
  },
  axes: { finding: /race-axes-accessattempt/, only: 'POST /login twice', damage: ['axes_accessattempt'] },
  'oidc-provider': {
    finding: /race-oidc-provider-.* in POST \/token .*twice/,
    only: 'POST /token (grant_type=authorization_code) twice',
    damage: ['oidc_provider_token', 'oidc_provider_code'],
  },
};
export const RACE_FILES = { test: 'races.yaml', recording: 'requests.yaml' };

export async function publishedPair(name: string, { scan, note }: PairBench): Promise<Pair> {
  const { only, ...expected } = RACES[name]!;
  const buggy = await installRace(name, 'buggy', note);
  const flags = [`--file=${RACE_FILES.test}`, '--seconds=600', '--threads=1'];
  return {
    name: `the published bug of ${name}`,
    ...expected,
    scanBug: () => scan(buggy, RACE_FILES.recording, `--only=${only}`, ...flags),
    verifyFix: async (id) => {
      const fixed = await installRace(name, 'fixed', note);
      await cp(join(buggy, FINDINGS_FOLDER), join(fixed, FINDINGS_FOLDER), { recursive: true });
      return scan(fixed, `--verify=${id}`, ...flags);
    },
  };
}

/** Returns a folder with the recording, and a test file that has only the environment. */
export async function installRace(name: string, version: 'buggy' | 'fixed', note: PairBench['note']): Promise<string> {
  const { releases, installCommand } = APPLICATIONS.find((each) => each.name === name)!;
  const folder = await install(name, version, installCommand(releases[version]!), note);
  const test = parse(await readFile(join(folder, 'quorate.yaml'), 'utf8'));
  for (const key of ['setup', 'actions', 'never', 'finally']) delete test[key];
  await writeFile(join(folder, RACE_FILES.test), stringify(test));
  await cp(join(ROOT, 'bench', 'recordings', `${name}.yaml`), join(folder, RACE_FILES.recording));
  await rm(join(folder, FINDINGS_FOLDER), { recursive: true, force: true });
  return folder;
}
