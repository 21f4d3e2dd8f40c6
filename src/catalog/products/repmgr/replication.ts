/** repmgr. With repmgrd, the standbys and the witness elect a new primary; the old primary is not counted. */

import { choice, type SettingValues } from '../../../engines/protocols/settings.ts';
import { fact } from '../../../kernel/fact.ts';
import { plural } from '../../../kernel/format.ts';
import { primaryOf, SIMULTANEOUS_FAILURES } from '../postgresql/replication.ts';
import type { Member, ProductRules, Replication } from '../replication.ts';
import { atLeast, candidates, dataHolders, groupOf, leaderOrAtLeast, majorityOf, STOPS } from '../voting.ts';

export const replication: Replication = {
  hasFixedLeader: true,
  witness: 'witness server',
  settings: [choice('failover', ['manual', 'automatic'])('says whether repmgrd promotes a standby')],
  alternatives: [
    { settings: { failover: 'automatic' }, isAsLikely: true, proviso: 'all nodes have the same location setting' },
  ],
  impliedByName: { repmgrd: { failover: 'automatic' } },
  rules,
  facts: [
    fact(
      'https://www.repmgr.org/docs/current/repmgrd-automatic-failover.html',
      'repmgrd can promote a standby automatically if the primary fails.',
    ),
  ],
};

const MANUAL = 'With failover=manual, the default, repmgrd promotes no standby.';

function rules(members: readonly Member[], { failover }: SettingValues): ProductRules {
  const holders = dataHolders(members);
  const { primary, scope } = primaryOf(holders);
  // Lag disqualifies no standby from voting or from promotion.
  const siblings = members.filter((member) => member !== primary).map((each) => ({ ...each, state: 'up' as const }));
  const promotable = candidates(dataHolders(siblings));
  const isAutomatic = failover === 'automatic' && promotable.length > 0;
  const votes = majorityOf(siblings.length);
  const primaries = holders.filter((member) => member === primary);
  const conditions = [
    ...(isAutomatic
      ? [leaderOrAtLeast(STOPS, primary, votes, siblings), leaderOrAtLeast(STOPS, primary, 1, promotable)]
      : [atLeast(STOPS, 1, primaries)]),
    atLeast(['loses_data'], 1, holders),
    atLeast(['may_lose_writes'], 1, primaries),
  ];
  const layout = `a write needs the primary, and a failover needs ${isAutomatic ? `${votes} of ${plural(siblings.length, 'other node')}` : 'an operator'}`;
  const hasSites = isAutomatic && members.some(({ site }) => site !== undefined);
  return {
    groups: [groupOf('', 'cluster', holders, conditions)],
    isLed: true,
    allowsSplitBrain: isAutomatic,
    formula: layout,
    layout,
    servesStaleReads: true,
    scope: [scope, hasSites ? 'all nodes have the same location setting' : ''],
    remarks: isAutomatic ? [] : [MANUAL],
    assumes: [
      'No script fences the old primary, so a failover can cause split brain.',
      'Replication is asynchronous, and every standby follows the primary directly.',
      ...(isAutomatic ? [SIMULTANEOUS_FAILURES] : []),
    ],
  };
}
