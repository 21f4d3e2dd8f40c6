import { PRIMARY_REPLICA } from '../name-qualifiers.ts';
import type { Product } from '../product.ts';
import { configuration } from './configuration.ts';
import { replication } from './replication.ts';

export const cloudnativePg: Product = {
  title: 'CloudNativePG',
  aliases: ['cloudnativepg', 'cloud-native-pg', 'cnpg'],
  configuration,
  replication,
  qualifiers: { all: `postgresql streaming ${PRIMARY_REPLICA}` },
  manages: 'postgresql',
};
