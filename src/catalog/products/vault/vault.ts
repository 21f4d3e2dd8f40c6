import { RUNBOOKS } from '../runbooks.generated.ts';
import type { System } from '../system.ts';
import { elections } from './elections.ts';

export const vault: System = {
  title: 'Vault',
  aliases: ['hashicorp-vault', 'openbao'],
  elections,
  recovery: RUNBOOKS.vault,
};
