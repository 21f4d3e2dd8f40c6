/**
 * Settings that the actor models share.
 */
import { choice, integer } from '../../protocols/settings.ts';
import type { NetworkKind } from '../actors/actor-model.ts';

export const networkSetting = choice<NetworkKind>('network', [
  'unordered_non_duplicating',
  'unordered_duplicating',
  'ordered',
])('is the delivery semantics: unordered and at most once, unordered with redelivery, or FIFO per pair of actors');

export const clientsSetting = (defaultValue: number) =>
  integer('clients', defaultValue, [1, 4])('is the number of clients; each puts its own value and then gets');

export const serversSetting = (defaultValue: number, min: number) =>
  integer('servers', defaultValue, [min, 5])('is the number of servers');
