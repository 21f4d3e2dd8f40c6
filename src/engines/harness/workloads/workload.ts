import type { Value } from '../../histories/history.ts';
import type { CompiledModel } from '../../histories/models/custom-model.ts';
import type { Finding, RecordedRun } from '../checks/finding.ts';
import type { Body } from '../message.ts';
import type { ClientOperation } from '../operation-log.ts';
import type { OperationSummary, RequestSource, WorkloadOptions } from './request.ts';

/** A value in a list or set. The key is undefined if the workload has only one. */
export interface ListElement {
  readonly key: Value | undefined;
  readonly value: Value;
}

/** The view of a workload as lists that only grow, so that lost elements can be found. */
interface GrowingLists {
  readonly added: (operation: OperationSummary) => readonly ListElement[];
  /** The lists that a successful operation read. */
  readonly observed: (
    operation: OperationSummary,
  ) => readonly { readonly key: Value | undefined; readonly values: readonly Value[] }[];
}

/** The options of a test that only some workloads have. */
export type WorkloadOption = 'keys' | 'operationsPerTransactionMax' | 'writesPerKeyMax';

/** A check by the history checker. */
export interface HistoryCheck {
  readonly model: 'kv' | 'log' | 'list-append' | 'rw-register' | CompiledModel;
  /** The default consistency model. */
  readonly consistency: 'linearizable' | 'intact-log' | 'strict-serializable';
  /** Rewrites an operation into the checker's form; undefined if it is no part of the history. */
  readonly rewrite?: (operation: ClientOperation) => ClientOperation | undefined;
}

type FindViolations = (run: RecordedRun) => Finding[];

/** A workload checks its history against a model, with a function of its own, or both. */
type WorkloadCheck =
  | { readonly history: HistoryCheck; readonly violations?: FindViolations }
  | { readonly history?: undefined; readonly violations: FindViolations };

export interface Workload {
  /** For a user's module, its path. */
  readonly name: string;
  readonly isModule?: true;
  /** The kinds of program that can serve the requests. */
  readonly runsOn: readonly ('nodes' | 'servers')[];
  readonly options: readonly WorkloadOption[];
  readonly check: WorkloadCheck;
  /** Sentences for the summary of a real-time run that holds. */
  readonly notes?: (run: RecordedRun) => string[];
  /** Completes "the clients …". */
  readonly activity: string;
  /** Completes "no violation of …". */
  readonly property: string;
  /** The body of a typical request, for error messages. */
  readonly example: Body;
  /** Absent if the workload stores nothing. */
  readonly isWrite?: (operation: OperationSummary) => boolean;
  /** A request must reach a majority of the nodes before the response. */
  readonly needsMajority?: true;
  /** The requests are `read` and `write` on numbered keys, so that a search and the client probe can compose them. */
  readonly isRegister?: true;
  /** The registers also have `cas`. */
  readonly hasCas?: boolean;
  /** The nodes receive a topology message. */
  readonly hasTopology?: true;
  /** The `value` that the client program of a server must return, by request type. */
  readonly clientValues?: Readonly<Record<string, string>>;
  /**
   * `seq-kv` keeps a node that only reads on its old state. The final reads are repeated until they are right, so a
   * reader that could catch up by chance would never be caught.
   */
  readonly keepsReadersStale?: true;
  readonly lists?: GrowingLists;
  readonly create: (options: WorkloadOptions) => RequestSource;
}
