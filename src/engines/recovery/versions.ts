/**
 * Releases: read from what people write (`v3.5.9`, `7.0.15-1~deb12u10`, `redis 7`), and compared with ranges such as
 * `>= 3.5 < 4`.
 */
import { fail, renderReceived } from '../../kernel/failure.ts';
import type { SystemRunbooks } from './runbook.ts';

/** Major and minor; what comes behind decides no command. A major release without a minor one stands for its newest. */
export type Version = readonly [major: number, minor: number];

/** The version as it is compared; fails where the runbooks say nothing about it. */
export function readVersion(given: string, { title, versions }: SystemRunbooks): Version {
  const newest = versions.at(-1);
  const oldest = versions.length > 1 ? versions[0] : undefined;
  if (newest !== undefined && /^\s*(?:latest|newest|current|stable)\s*$/i.test(given)) return parts(newest);
  const [, major, minor] = /^\D*?(\d{1,4})(?:\.(\d{1,4}))?(?![\d])/.exec(given) ?? [];
  const version: Version = [Number(major), minor === undefined ? Number.POSITIVE_INFINITY : Number(minor)];
  if (major !== undefined && (oldest === undefined || compare(version, parts(oldest)) >= 0)) return version;
  return fail('input/invalid', {
    message: major === undefined ? 'this is no version' : `the runbooks for ${title} begin with ${oldest}`,
    path: 'version',
    received: renderReceived(given),
    expected: oldest === undefined ? 'a version such as "3.2"' : `one of ${versions.join(', ')}, or newer`,
    nextStep: `Ask the program itself (most know --version), or leave version out: the answer then shows what differs.`,
  });
}

/** Whether it is newer than everything that the commands were compared with. */
export function isNewerThanKnown([major, minor]: Version, { versions }: SystemRunbooks): boolean {
  const newest = versions.at(-1);
  return newest !== undefined && compare([major, Number.isFinite(minor) ? minor : 0], parts(newest)) > 0;
}

/** Whether `version` lies in a range such as `>= 3.5 < 4`. */
export function isWithin(version: Version, range: string): boolean {
  return [...range.matchAll(/(<|>=) ([\d.]+)/g)].every(([, relation, bound = '']) => {
    const isBelow = compare(version, parts(bound)) < 0;
    return relation === '<' ? isBelow : !isBelow;
  });
}

function parts(text: string): Version {
  const [major = 0, minor = 0] = text.split('.').map(Number);
  return [major, minor];
}

function compare([major, minor]: Version, [otherMajor, otherMinor]: Version): number {
  return major === otherMajor ? Math.sign(minor - otherMinor) : major - otherMajor;
}
