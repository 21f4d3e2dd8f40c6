/**
 * Checks that the paths in each MCP host's quorate entry still exist. If the checkout was moved or Node was removed,
 * only the host's logs would show it.
 */
import { existsSync } from 'node:fs';
import { isAbsolute } from 'node:path';
import { attempt } from '../../../kernel/failure.ts';
import { readExistingServer } from '../../setup/add-server.ts';
import { hostFile } from '../../setup/find-host.ts';
import type { Machine } from '../../setup/folders.ts';
import { HOSTS } from '../../setup/host-table.ts';
import type { CheckResult } from './checks.ts';

/** Skips hosts without a server called quorate, or with unreadable settings. */
export function checkHosts(machine: Machine): readonly CheckResult[] {
  return Object.entries(HOSTS).flatMap(([name, host]): CheckResult[] => {
    const file = hostFile(host, machine);
    const entry = attempt(() => readExistingServer(host, file, 'quorate'));
    const { command, args } = (entry.ok ? (entry.value ?? {}) : {}) as Partial<Readonly<Record<string, unknown>>>;
    if (typeof command !== 'string') return [];
    const paths = [command, ...(Array.isArray(args) ? args.slice(0, 1) : [])];
    const missing = paths.find((path) => typeof path === 'string' && isAbsolute(path) && !existsSync(path));
    const subject = `${host.title}, ${file}`;
    if (missing === undefined) return [{ status: 'ok', subject, detail: 'starts quorate' }];
    const nextStep = `quorate setup ${name} --write --force`;
    return [{ status: 'problem', subject, detail: `starts ${missing}, which does not exist`, nextStep }];
  });
}
