/** Compares the version in an informal product name with a release of that product. */

import { slugify } from '../../kernel/slugify.ts';

/**
 * True for `etcd v3.4.18` and the release `etcd 3.5`. The version must follow the product's own name, because the
 * version in `Vault on Kubernetes 1.17` is that of another product. An undecidable version, such as 1.20 for the release
 * 1.20.2, is not older.
 */
export function namesOlderRelease(name: string, title: string, release: string): boolean {
  const [, prefix, version] = /^(\D+?)v?(\d+(?:\.\d+)+)/i.exec(name) ?? [];
  if (prefix === undefined || version === undefined) return false;
  const ownWords = slugify(`hashicorp ${title}`).split('-');
  const words = slugify(prefix).split('-');
  if (!words.every((word) => word === '' || ownWords.includes(word))) return false;
  return isOlder(version.split('.'), release);
}

export function isOlder(version: readonly string[], release: string): boolean {
  const boundary = release.replace(/^\D+/, '').split('.');
  const differences = version.map((part, index) => Number(part) - Number(boundary[index] ?? 0));
  return (differences.find((difference) => difference !== 0) ?? 0) < 0;
}
