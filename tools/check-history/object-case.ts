import type { Operation, Value } from '../../src/engines/histories/history.ts';
import { interpretAll } from '../../src/engines/histories/linearizability/partition.ts';
import { modelOf } from '../../src/engines/histories/models/catalog.ts';
import { show } from '../../src/engines/histories/values.ts';
import type { ObjectPlan } from './check-plan.ts';
import type { HistoryCase } from './history-case.ts';
import { reportedOperation } from './input-summary.ts';
import type { ReportedOperation } from './schema.ts';

export type ObjectCase = HistoryCase<ObjectPlan>;

/** Returns a function that describes an operation in the model's terms. */
export function operationFormatter({ history, plan }: ObjectCase): (operation: Operation) => ReportedOperation {
  const model = modelOf(plan.spec);
  return (operation) => {
    const [entry] = interpretAll([operation], model);
    return reportedOperation(history, operation, entry === undefined ? undefined : model.describe(entry.action));
  };
}

export function objectName(key: Value | undefined): string {
  return key === undefined || key === null ? 'the object' : show(key);
}
