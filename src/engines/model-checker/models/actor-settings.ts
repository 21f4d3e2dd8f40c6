/**
 * Settings that the actor models share.
 */
import { choice, integer } from '../../protocols/settings.ts';
import type { NetworkKind } from '../actors/actor-model.ts';

export const networkSetting = choice<NetworkKind>('network', [
  'unordered_non_duplicating',
  'unordered_duplicating',
  'ordered',
])(
  'is how messages travel: in any order, each at most once; in any order, again and again; or in order between two actors, each once',
);

export const clientsSetting = (standard: number) =>
  integer('clients', standard, [1, 4])('is the number of clients; each puts its own value and then gets');

export const serversSetting = (standard: number, min: number) =>
  integer('servers', standard, [min, 5])('is the number of servers');
