/** Lints all runbooks, rendered for every product, scenario and version. */

import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { failureModes } from '../../catalog/knowledge/failure-modes.ts';
import { productsWith } from '../../catalog/products/catalog.ts';
import { RUNBOOK_LIBRARY } from '../../catalog/products/runbook-library.ts';
import { planRecovery } from './plan-recovery.ts';
import type { RunbookStep } from './runbook.ts';
import { namedScenario, SCENARIOS, type Scenario } from './scenarios.ts';
import { everyPlan, type NamedPlan } from './testdata/every-plan.ts';
import { lintOrder } from './testdata/lint-order.ts';
import { wrapCommand } from './wrap-command.ts';

const isRebuilt = ({ scenario, deployment }: NamedPlan): boolean =>
  /^(?:leader-corrupted|replica-diverged)/.test(scenario) && /^(?:systemd|docker-compose)$/.test(deployment);

const SCENARIO_NAMES = Object.keys(SCENARIOS);

/** Matches irreversible commands. A failover is reversible, because it deletes nothing. */
const IRREVERSIBLE =
  /(?<!-)\brm |-delete\b|member remove|snapshot restore|REPLICAOF|forget_cluster_node|force_boot|force_reset|unsafe|force: true|detach-cluster|reinit|remove-peer|pc\.bootstrap|galera_new_cluster|apply-plan|cluster-reset|force-new-cluster|pd-recover|pg_promote|pg_resetwal|\{\{delete_claims\}\}|\{\{destroy\}\}|forceBootstrap=true|raft(?:_dir\}\})?\/peers\.json$/m;

const isMarkedIrreversible = ({ purpose }: Pick<RunbookStep, 'purpose'>): boolean =>
  ['lossy-recovery', 'discard', 'rebuild'].includes(purpose);

/** Matches checks that read a backup or compare it with the original. */
const VERIFIES_BACKUP =
  /tar -C .* -dz?f |snapshot (?:status|inspect)|\| sha256sum \| grep|tar -tz?f|redis-check-rdb|readyToUse|--dryRun|tail -1 .*sql|"members":|"rabbitmq_version":/;

/** Any other check would pass on an old file if the backup command fails, so that file must be renamed first. */
const COMPARES_BACKUP = /tar -C .* -dz?f |sha256sum -c/;

describe.each(productsWith('recovery').map((system) => [system.id, system] as const))(
  '%s, rendered for every scenario, deployment and version',
  (_, system) => {
    const plans = everyPlan().filter((plan) => plan.system === system.id);

    test('every placeholder is known and filled', () => {
      for (const { name, steps } of plans) {
        expect(steps.length, name).toBeGreaterThan(0);
        expect(JSON.stringify(steps), name).not.toMatch(/\{\{[a-z]|undefined|NaN/);
      }
    });

    test('follows the common order', () => {
      // A PostgreSQL standby rejects a stale primary; its guard prevents a second primary.
      const copiesStaleLeader = system.restartGuard !== undefined && system.id !== 'postgresql';
      // The steps for different versions are alternatives, so they are linted per version.
      const violations = plans
        .filter(({ steps }) => steps.every(({ versions }) => versions === undefined))
        .flatMap(({ scenario, deployment, templates, isGeneric }) =>
          lintOrder(templates, { copiesStaleLeader, isGeneric }).map((line) => `${scenario}, ${deployment}: ${line}`),
        );
      expect([...new Set(violations)].join('\n')).toBe('');
    });

    const texts = plans.flatMap(({ steps }) => steps.flatMap(({ command, check, skipIf }) => [command, check, skipIf]));
    const commands = [...new Set(texts)].filter((text) => text !== undefined);

    test('every command is valid shell, which bash parses identically after wrapping', () => {
      const parsed = (all: readonly string[]): string => {
        const input = `f() {\n${all.join('\n')}\n}; declare -f f`;
        const { stdout, stderr } = spawnSync('bash', [], { input, encoding: 'utf8' });
        expect(stderr).toBe('');
        // Bash prints a command substitution with the separators that it was given.
        return stdout.replaceAll('\\\n', '').replaceAll(/;?\s+/g, ' ');
      };
      expect(parsed(commands.map(wrapCommand))).toBe(parsed(commands));
    });

    test('no line of a command is longer than 160 characters', () => {
      const lines = commands.flatMap((command) => wrapCommand(command).split('\n'));
      expect([...new Set(lines.filter((line) => line.length > 160))]).toEqual([]);
    });

    test('no loop overwrites a variable that the operator sets', () => {
      for (const { name, steps } of plans) {
        const chosen = steps.flatMap(({ sets = [] }) => sets);
        const script = steps.map(({ command, check }) => `${command}\n${check}`).join('\n');
        const loopVariables = [...script.matchAll(/\bfor (\w+) in /g)].map(([, variable = '']) => variable);
        expect(
          loopVariables.filter((variable) => chosen.includes(variable)),
          name,
        ).toEqual([]);
      }
    });

    test('never selects volume claims by the end of their name, which pods of other clusters can share', () => {
      const selections = commands.filter((command) => /get pvc -o name \|.*grep/.test(command));
      expect(selections.filter((command) => !/grep -x/.test(command))).toEqual([]);
    });

    test('never restarts a corrupt or diverged node from its old data', () => {
      for (const { name, steps } of plans.filter(isRebuilt)) {
        const commands = steps.map(({ command }) => command);
        const start = commands.findLastIndex((command) =>
          /systemctl (?:start|enable)|compose (?:start|up)|reinit/.test(command),
        );
        expect(commands.slice(0, start + 1).join('\n'), name).toMatch(/-delete|\bmv |\brm |reinit/);
      }
    });

    test('takes and verifies a backup before every irreversible step', () => {
      for (const { name, steps } of plans) {
        for (const [index, { purpose, action }] of steps.entries()) {
          if (!isMarkedIrreversible({ purpose })) continue;
          const backups = steps
            .slice(0, index)
            .filter((step) => step.purpose === 'backup' && VERIFIES_BACKUP.test(step.check ?? ''));
          expect(backups.length, `${name}: ${action}`).toBeGreaterThan(0);
        }
      }
    });

    test('never accepts the backup file of an earlier recovery', () => {
      for (const { name, steps } of plans) {
        let script = '';
        for (const { purpose, command, check = '' } of steps) {
          script += command;
          if (purpose !== 'backup' || COMPARES_BACKUP.test(check)) continue;
          for (const [file] of check.matchAll(/\/var\/tmp\/[^\s;)]+/g))
            expect(script, name).toContain(`mv --backup=numbered ${file}{,.old}`);
        }
      }
    });

    test('checks disk space and stops the server before a backup', () => {
      for (const { name, steps } of plans) {
        for (const [index, { command, on }] of steps.entries()) {
          if (!/tar -C .* -cf /.test(command) || command.includes('kubectl')) continue;
          expect(command, name).toMatch(/du -sk .* -lt .*df -kP/);
          const last = steps
            .slice(0, index)
            .filter(({ purpose }) => purpose !== 'compare')
            .findLast(
              (step) => step.on.includes(on[0] ?? '') && /systemctl|stopped|compose (?:stop|start)/.test(step.command),
            );
          expect(last?.command ?? 'it was lost', `${name}: ${command}`).toMatch(
            /stop|disable|it was lost|list-unit-files|lsclusters/,
          );
        }
      }
    });

    test('empties only a directory that it has archived', () => {
      for (const { name, steps } of plans) {
        const script = steps.map(({ command }) => command).join('\n');
        for (const { 1: directory, index } of script.matchAll(/find (\S+) -mindepth 1 -delete/g))
          expect(script.slice(0, index), name).toContain(`tar -C ${directory} -cf`);
      }
    });

    test('describes every step that moves data as a move', () => {
      for (const { name, steps } of plans) {
        const moves = steps.filter(({ command }) => /\bmv (?:-T|-t|\{)/.test(command) && !command.includes('restored'));
        expect(
          moves.filter(({ purpose, action, danger }) => purpose === 'backup' || !/[Mm]ov/.test(action + danger)),
          name,
        ).toEqual([]);
      }
    });
  },
);

describe.each(productsWith('recovery').map((system) => [system.id, system] as const))('%s', (_, system) => {
  const steps = system.runbooks.flatMap((runbook) => runbook.steps);

  test('every irreversible command is marked as destructive', () => {
    // Answering no to the confirmation prompt makes the command a dry run.
    const isUnmarked = (step: RunbookStep): boolean =>
      !isMarkedIrreversible(step) &&
      step.starts !== 'newest' &&
      IRREVERSIBLE.test(step.command) &&
      !step.command.startsWith('echo n | ');
    expect(steps.filter(isUnmarked).map(({ command }) => command)).toEqual([]);
  });

  test('URLs use the IPv6-safe address placeholder', () => {
    expect(JSON.stringify([system.phrases, system.lists, steps])).not.toMatch(/\/\/\{\{(?:\w+\.)?host\}\}/);
  });

  test('refers only to scenarios and deployments that it defines', () => {
    const defined = system.runbooks.flatMap(({ scenario, deployments }) =>
      deployments.map((each) => `${scenario}, ${each}`),
    );
    expect(new Set(defined).size).toBe(defined.length);
    for (const { scenario, deployments, continuesWith = scenario } of system.runbooks) {
      expect(SCENARIO_NAMES).toContain(scenario);
      for (const deployment of deployments) {
        expect(defined).toContain(`${continuesWith}, ${deployment}`);
        expect(Object.keys(system.deployments)).toContain(deployment);
      }
    }
  });

  test('cites every source that it lists', () => {
    const used = new Set(system.runbooks.flatMap(({ sources }) => sources));
    expect(Object.keys(system.sources).filter((source) => !used.has(source))).toEqual([]);
  });
});

test('every failure mode maps to a runbook, with hyphens or underscores', () => {
  for (const { id } of failureModes()) {
    const scenario = namedScenario(id, RUNBOOK_LIBRARY.failureModeScenarios) as Scenario;
    expect(namedScenario(id.replaceAll('-', '_'), RUNBOOK_LIBRARY.failureModeScenarios)).toBe(scenario);
    expect(planRecovery({ system: 'generic', scenario }, RUNBOOK_LIBRARY).steps.length).toBeGreaterThan(0);
  }
});

test('a ZooKeeper server keeps its myid file', () => {
  const { steps } = planRecovery({ system: 'zookeeper', scenario: 'leader-corrupted' }, RUNBOOK_LIBRARY);
  expect(steps.filter(({ command }) => /-delete|\bmv /.test(command)).map(({ command }) => command)).toEqual([
    expect.stringMatching(/mv -T .*\/version-2 /),
  ]);
});

test('filters steps by version, and labels them only if the version is unknown', () => {
  const versionsFor = (version?: string): readonly unknown[] => {
    const { steps } = planRecovery({ system: 'tikv', scenario: 'quorum-lost', version }, RUNBOOK_LIBRARY);
    return steps
      .filter(({ command }) => /unsafe/.test(command))
      .map((step) => step.versions ?? (step.command.includes('tikv-ctl') ? 'offline' : 'online'));
  };
  expect(versionsFor('v5.4')).toEqual(['offline']);
  expect(versionsFor('7.5.1')).toEqual(['online']);
  expect(versionsFor()).toEqual(['< 6.1', '>= 6.1']);
});
