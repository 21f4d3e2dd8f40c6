/**
 * Lint of all runbooks, as they are answered: filled in for every system, scenario and version.
 */

import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { failureModes } from '../../catalog/knowledge/failure-modes.ts';
import { systemsWith } from '../../catalog/products/catalogue.ts';
import { RUNBOOK_LIBRARY } from '../../catalog/products/runbook-library.ts';
import { planRecovery } from './plan-recovery.ts';
import type { RunbookStep } from './runbook.ts';
import { findScenario, SCENARIOS } from './scenarios.ts';
import { everyPlan, type NamedPlan } from './testdata/every-plan.ts';

const isRebuilt = ({ scenario, deployment }: NamedPlan): boolean =>
  /^(?:leader-corrupted|replica-diverged)/.test(scenario) && /^(?:systemd|docker-compose)$/.test(deployment);

const SCENARIO_NAMES = Object.keys(SCENARIOS);

/** What cannot be taken back, by the words of the commands themselves. A failover can: it deletes nothing. */
const IRREVERSIBLE =
  /(?<!-)\brm |-delete\b|member remove|snapshot restore|REPLICAOF|forget_cluster_node|force_boot|force_reset|unsafe|force: true|detach-cluster|reinit|remove-peer|pc\.bootstrap|galera_new_cluster|apply-plan|cluster-reset|force-new-cluster|pd-recover|forceBootstrap=true|raft(?:_dir\}\})?\/peers\.json$/m;

/** Checks that read the copy itself, or compare it with what was copied. */
const IS_WHOLE =
  /tar -C .* -dz?f |snapshot (?:status|inspect)|\| sha256sum \| grep|tar -tz?f|redis-check-rdb|--dryRun|tail -1 .*sql|"members":|"rabbitmq_version":/;

describe.each(systemsWith('recovery').map((system) => [system.id, system] as const))(
  '%s, as it is answered for every scenario, deployment and version',
  (_, system) => {
    const plans = everyPlan().filter((plan) => plan.system === system.id);

    test('every placeholder is known and filled', () => {
      for (const { name, steps } of plans) {
        expect(steps.length, name).toBeGreaterThan(0);
        expect(JSON.stringify(steps), name).not.toMatch(/\{\{[a-z]|undefined|NaN/);
      }
    });

    test('every command is shell', () => {
      const commands = plans.flatMap(({ steps }) => steps.flatMap(({ command, check = 'true' }) => [command, check]));
      const { status, stderr } = spawnSync('bash', ['-n'], {
        input: [...new Set(commands)].join('\n'),
        encoding: 'utf8',
      });
      expect(stderr).toBe('');
      expect(status).toBe(0);
    });

    test('what is corrupt or has diverged is not started again from its own disk', () => {
      for (const { name, steps } of plans.filter(isRebuilt)) {
        const commands = steps.map(({ command }) => command);
        const start = commands.findLastIndex((command) =>
          /systemctl (?:start|enable)|compose (?:start|up)|reinit/.test(command),
        );
        expect(commands.slice(0, start + 1).join('\n'), name).toMatch(/-delete|\bmv |\brm |reinit/);
      }
    });

    test('before each step that cannot be undone there is a copy, and a look at whether it is whole', () => {
      for (const { name, steps } of plans) {
        for (const [index, { kind, action }] of steps.entries()) {
          if (kind !== 'destroy') continue;
          const copies = steps
            .slice(0, index)
            .filter((step) => step.kind === 'backup' && IS_WHOLE.test(step.check ?? ''));
          expect(copies.length, `${name}: ${action}`).toBeGreaterThan(0);
        }
      }
    });

    test('a copy looks for room first, and is one of a server that is stopped', () => {
      for (const { name, steps } of plans) {
        for (const [index, { command, on }] of steps.entries()) {
          if (!/tar -C .* -cf /.test(command) || command.includes('kubectl')) continue;
          expect(command, name).toMatch(/du -sk .* -lt .*df -kP/);
          const last = steps
            .slice(0, index)
            .findLast(
              (step) => step.on.includes(on[0] ?? '') && /systemctl|stopped|compose (?:stop|start)/.test(step.command),
            );
          expect(last?.command ?? 'it was lost', `${name}: ${command}`).toMatch(
            /stop|disable|it was lost|list-unit-files|lsclusters/,
          );
        }
      }
    });

    test('what moves data says so', () => {
      for (const { name, steps } of plans) {
        const moves = steps.filter(({ command }) => /\bmv (?:-T|-t|\{)/.test(command) && !command.includes('restored'));
        expect(
          moves.filter(({ kind, action, danger }) => kind === 'backup' || !/[Mm]ov/.test(action + danger)),
          name,
        ).toEqual([]);
      }
    });
  },
);

describe.each(systemsWith('recovery').map((system) => [system.id, system] as const))('%s', (_, system) => {
  const steps = system.runbooks.flatMap((runbook) => runbook.steps);

  test('every step that changes something says what can go wrong', () => {
    expect(
      steps.filter(({ kind, danger }) => (kind === 'change' || kind === 'destroy') && danger === undefined),
    ).toEqual([]);
  });

  test('every command that cannot be undone is marked as such', () => {
    // A program that asks first, and is told no, only shows what it would do.
    const isUnmarked = ({ kind, command }: RunbookStep): boolean =>
      kind !== 'destroy' && IRREVERSIBLE.test(command) && !command.startsWith('echo n | ');
    expect(steps.filter(isUnmarked).map(({ command }) => command)).toEqual([]);
  });

  test('hosts stand before a port in the form that IPv6 needs', () => {
    expect(JSON.stringify([system.phrases, system.lists, steps])).not.toMatch(/\/\/\{\{(?:\w+\.)?host\}\}/);
  });

  test('continues only with scenarios that it has', () => {
    const own = system.runbooks.flatMap(({ scenario, deployments }) =>
      deployments.map((each) => `${scenario}, ${each}`),
    );
    expect(new Set(own).size).toBe(own.length);
    for (const { scenario, deployments, continuesWith = scenario } of system.runbooks) {
      expect(SCENARIO_NAMES).toContain(scenario);
      for (const deployment of deployments) {
        expect(own).toContain(`${continuesWith}, ${deployment}`);
        expect(Object.keys(system.deployments)).toContain(deployment);
      }
    }
  });

  test('every source that it names is used', () => {
    const used = new Set(system.runbooks.flatMap(({ sources }) => sources));
    expect(Object.keys(system.sources).filter((source) => !used.has(source))).toEqual([]);
  });
});

test('every failure that logs can show leads to a runbook, by both spellings', () => {
  for (const { id } of failureModes()) {
    const scenario = findScenario(id, RUNBOOK_LIBRARY.failureModeScenarios);
    expect(findScenario(id.replaceAll('-', '_'), RUNBOOK_LIBRARY.failureModeScenarios)).toBe(scenario);
    expect(planRecovery({ system: 'generic', scenario }, RUNBOOK_LIBRARY).steps.length).toBeGreaterThan(0);
  }
});

test('a server of ZooKeeper keeps the file that says who it is', () => {
  const { steps } = planRecovery({ system: 'zookeeper', scenario: 'leader-corrupted' }, RUNBOOK_LIBRARY);
  expect(steps.filter(({ command }) => /-delete|\bmv /.test(command)).map(({ command }) => command)).toEqual([
    expect.stringMatching(/mv -T .*\/version-2 /),
  ]);
});

test('a version cuts the steps to those for it, and what is left says no version', () => {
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
