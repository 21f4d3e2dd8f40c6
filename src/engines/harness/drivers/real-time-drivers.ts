import type { TestPlan } from '../test-plan.ts';
import { NODES } from './nodes/driver.ts';
import type { RealTimeDriver } from './real-time/real-time-driver.ts';
import { SERVERS } from './servers/driver.ts';

/** The driver that runs the plan in real time. */
export function realTimeDriverOf({ command }: Pick<TestPlan, 'command'>): RealTimeDriver {
  return 'server' in command ? SERVERS : NODES;
}
