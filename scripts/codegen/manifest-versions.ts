/** Copies the version of package.json into the manifests that hosts read without a build. */
import type { GeneratedFile, ReadSource } from './generated-file.ts';

const MANIFESTS = ['.claude-plugin/plugin.json', '.claude-plugin/marketplace.json', 'server.json'];

export function generateManifestVersions(version: string, read: ReadSource): GeneratedFile[] {
  return MANIFESTS.map((path) => ({ path, content: read(path).replaceAll(/(?<="version": ")[^"]*/g, version) }));
}
