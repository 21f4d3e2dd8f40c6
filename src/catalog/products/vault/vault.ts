import type { Product } from '../product.ts';
import { RUNBOOKS } from '../runbooks.generated.ts';
import { elections } from './elections.ts';

export const vault: Product = {
  title: 'Vault',
  aliases: ['hashicorp-vault', 'openbao'],
  elections,
  recovery: RUNBOOKS.vault,
};
