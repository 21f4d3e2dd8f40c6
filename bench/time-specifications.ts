/**
 * Checks the module `Bounded` for specifications.ts. Takes the files as a JSON argument, keyed by name, and prints the
 * cost as JSON.
 */

import { SpecificationCheck } from '../src/engines/tla/check/check-specification.ts';
import { parseConfiguration } from '../src/engines/tla/configuration/parse-configuration.ts';
import { resolveSpecification } from '../src/engines/tla/names/resolve-specification.ts';
import { stepBudget } from '../src/kernel/budget.ts';
import type { OurSearchStats } from './model-checking-cases.ts';

const LIMITS = { statesMax: 100_000_000, bytesMax: 4 * 1024 ** 3 };

function check(files: Readonly<Record<string, string>>): OurSearchStats {
  const { configuration } = parseConfiguration({ name: 'Bounded.cfg', text: files['Bounded.cfg'] ?? '' });
  if (configuration === undefined) throw new Error('the configuration cannot be read');
  // Equivalent to TLC's -deadlock flag; the benchmarked TLC version does not support CHECK_DEADLOCK.
  const { specification, problems } = resolveSpecification({
    root: { name: 'Bounded', text: files['Bounded.tla'] ?? '' },
    textOf: (name) => files[`${name}.tla`],
    configuration: { ...configuration, checkDeadlock: false },
  });
  if (specification === undefined) throw new Error(problems.map(({ message }) => message).join('; '));
  const { verdict, counts } = new SpecificationCheck(specification, LIMITS).run(stepBudget(Number.MAX_SAFE_INTEGER));
  if (verdict !== 'holds') throw new Error(`the specification is ${verdict}`);
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  return {
    unique: counts.distinct,
    generated: counts.generated,
    cpuMs: (userCPUTime + systemCPUTime) / 1000,
    peakBytes: maxRSS * 1024,
    explorerBytes: counts.bytes,
  };
}

const [files = '{}'] = process.argv.slice(2);
process.stdout.write(JSON.stringify(check(JSON.parse(files) as Record<string, string>)));
