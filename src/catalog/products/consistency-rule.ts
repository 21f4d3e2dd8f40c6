/** The rules that reduce a product's own settings to the N, R and W of a question about consistency. */

import type { ReplicationConfig } from '../../engines/consistency/guarantees/replication-config.ts';
import type { SettingValues } from '../../engines/protocols/settings.ts';
import type { Additions } from '../../kernel/answer.ts';
import type { Text } from '../../kernel/text.ts';

export interface ConsistencyQuestion {
  /** The caller's name of the product. */
  readonly name: string;
  /** Under their declared names. `values` adds the defaults. */
  readonly stated: SettingValues;
  readonly values: SettingValues;
  /** The given settings that the model lacks. */
  readonly otherSettings: SettingValues;
  readonly replicas: number;
  readonly read_quorum?: number | undefined;
  readonly write_quorum?: number | undefined;
  readonly read_repair?: ReplicationConfig['readRepair'] | undefined;
}

export interface ConsistencyChange extends Additions {
  readonly change?: Partial<Pick<ConsistencyQuestion, 'replicas' | 'read_repair'>>;
  /** The settings that the rule has read, and that nothing else needs. */
  readonly consumed?: readonly string[];
  readonly settings?: SettingValues;
  /** A clause that says why the model may not describe the request. The request is then declined. */
  readonly doubt?: Text;
}

export type ConsistencyRule = (question: ConsistencyQuestion) => ConsistencyChange | undefined;
