/** Transfers between a few accounts, and reads of all balances. */

import type { Value } from '../../histories/history.ts';
import { ACCOUNTS, bankNotes, checkBank, INITIAL_BALANCE, unexplainedBalance } from '../checks/bank.ts';
import { conclusionFindings } from '../checks/conclusion.ts';
import type { Body } from '../message.ts';
import { backoff, builtInSessions, CONVERGENCE_MS } from './built-in-sessions.ts';
import { asNumberList } from './client-values.ts';
import type { Instructions } from './script.ts';
import type { Workload } from './workload.ts';

const TRANSFER_SHARE = 0.6;

export const bank: Workload = {
  name: 'bank',
  runsOn: ['nodes', 'servers'],
  options: [],
  check: { violations: (run) => [...checkBank(run), ...conclusionFindings(run)] },
  notes: bankNotes,
  clientValues: { read: `a list of the balances of the accounts 0 to ${ACCOUNTS - 1}, such as [100,70,130,100,100]` },
  activity: 'transfer money between accounts and read all balances',
  property: 'bank integrity (a constant total, no overdraft)',
  example: { type: 'transfer', from: 0, to: 1, amount: 5 },
  isWrite: ({ f }) => f === 'transfer',
  create: (options) =>
    builtInSessions(
      {
        requests: { transfer: { fields: ['from', 'to', 'amount'] }, read: { fields: [], outputOf: balancesOf } },
        *session({ random }, isUnresponsive): Instructions {
          const from = random.int(0, ACCOUNTS - 1);
          const to = (from + random.int(1, ACCOUNTS - 1)) % ACCOUNTS;
          // Two concurrent transfers are often enough for an overdraft.
          const amount = random.int(1, INITIAL_BALANCE);
          yield !isUnresponsive && random.chance(TRANSFER_SHARE)
            ? { type: 'transfer', from, to, amount }
            : { type: 'read' };
        },
        *final(history): Instructions {
          const untilMs = options.nowMs() + CONVERGENCE_MS;
          for (let attempt = 0; ; attempt++) {
            const { value } = yield { type: 'read' };
            if (unexplainedBalance(value as number[], history) === undefined || options.nowMs() > untilMs) return;
            yield backoff(attempt);
          }
        },
      },
      options,
    ),
};

function balancesOf(response: Body): Value | undefined {
  const value = asNumberList(response.value);
  return value?.length === ACCOUNTS && value.every(Number.isSafeInteger) ? { value } : undefined;
}
