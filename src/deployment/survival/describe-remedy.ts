/** Words a remedy as an imperative clause. */

import { formatSettings } from '../../catalog/products/settings.ts';
import { formatList, plural } from '../../kernel/format.ts';
import { call, type Text, text } from '../../kernel/text.ts';
import { listNames } from '../wording.ts';
import type { LayoutChange } from './layout-changes.ts';
import type { QuorumModel } from './quorum-model.ts';
import type { Remedies, Remedy } from './remedy.ts';
import type { SurvivalRequest } from './request.ts';
import { domainKind, requiredKinds } from './requirements.ts';

/** Begins a sentence. */
export function describeRecovery({ names, isAnyEnough }: NonNullable<Remedies['recovery']>): Text {
  return text`Restore ${isAnyEnough ? listNames(names, 'or') : formatList(names)} (if that is impossible, use ${call('plan_recovery')})`;
}

export function describeRemedy(remedy: Remedy, request: SurvivalRequest, model: QuorumModel): string {
  return formatList(
    [describeLayout(remedy.change, request, model), describeSettings(remedy)].filter((each) => each !== ''),
  );
}

/** Returns an empty string if the remedy changes no setting. */
export function describeSettings({ settings: changed, request }: Remedy): string {
  const settings = request.product?.nativeSettings?.(changed) ?? changed;
  const names = Object.keys(settings);
  const scope = names.some((name) => /replication.factor$|initial/.test(name))
    ? ', and re-replicate existing data that has fewer copies'
    : '';
  return names.length === 0 ? '' : `set ${formatSettings(settings)}${scope}`;
}

function describeLayout(change: LayoutChange, request: SurvivalRequest, { system }: QuorumModel): string {
  const kind = requiredKinds(request).includes('region') ? 'region' : domainKind(request);
  const where = (count: number): string => (system.zones.length > 0 ? `, using ${plural(count, `more ${kind}`)}` : '');
  switch (change.kind) {
    case 'none':
      return '';
    case 'raise_priority':
      return `raise the priority of ${formatList(change.ids)} above 0`;
    case 'make_full_member':
      return `make ${formatList(change.ids)} ${change.ids.length === 1 ? 'a voting member that has' : 'voting members that have'} data and can be promoted`;
    case 'spread':
      return `spread the voters over ${plural(change.sizes.length, kind)} as ${change.sizes.join(' + ')}`;
    case 'one_per_site':
      return `run one node per ${kind}`;
    case 'add_service_nodes':
      return `add ${plural(change.count, `${change.role} node`)}${where(change.count)}`;
    case 'add_nodes':
      return `run ${system.nodes.length + change.count} nodes instead of ${system.nodes.length}${where(change.count)}`;
  }
}
