import type { Operation, Value } from '../../src/engines/histories/history.ts';
import { interpretAll } from '../../src/engines/histories/linearizability/part.ts';
import { modelOf } from '../../src/engines/histories/models/catalogue.ts';
import { show } from '../../src/engines/histories/values.ts';
import type { HistoryCase } from './history-case.ts';
import type { ObjectQuestion } from './question.ts';
import { reportedOperation } from './reading.ts';
import type { ReportedOperation } from './schema.ts';

export type ObjectCase = HistoryCase<ObjectQuestion>;

/** An operation as the model calls it. */
export function wordsFor({ history, question }: ObjectCase): (operation: Operation) => ReportedOperation {
  const model = modelOf(question.spec);
  return (operation) => {
    const [placed] = interpretAll([operation], model);
    return reportedOperation(history, operation, placed === undefined ? undefined : model.describe(placed.action));
  };
}

export function objectName(key: Value | undefined): string {
  return key === undefined || key === null ? 'the object' : show(key);
}
