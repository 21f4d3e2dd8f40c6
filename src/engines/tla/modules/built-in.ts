/**
 * The operators that the evaluator implements natively. `library` defines all other operators of the standard and
 * community modules in TLA+. As in TLC, these also override the definitions in a user-supplied copy of the module.
 */
import type { BuiltIn } from '../syntax/syntax-tree.ts';

/** One digit per parameter: 0 for a value, n for an operator of arity n. */
const OPERATORS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  Naturals: {
    Nat: '',
    '+': '00',
    '-': '00',
    '*': '00',
    '^': '00',
    '\\div': '00',
    '%': '00',
    '..': '00',
    '<': '00',
    '>': '00',
    '<=': '00',
    '>=': '00',
  },
  Integers: { Int: '', '-.': '0' },
  Reals: { Real: '', Infinity: '', '/': '00' },
  FiniteSets: { IsFiniteSet: '0', Cardinality: '0' },
  Sequences: {
    Seq: '0',
    Len: '0',
    '\\o': '00',
    Append: '00',
    Head: '0',
    Tail: '0',
    SubSeq: '000',
    SelectSeq: '01',
  },
  TLC: {
    Print: '00',
    PrintT: '0',
    Assert: '00',
    JavaTime: '',
    TLCGet: '0',
    TLCSet: '00',
    ':>': '00',
    '@@': '00',
    Permutations: '0',
    SortSeq: '02',
    RandomElement: '0',
    Any: '',
    ToString: '0',
    TLCEval: '0',
  },
  TLCExt: {
    AssertError: '00',
    Trace: '',
    CounterExample: '',
    TLCModelValue: '0',
    PickSuccessor: '0',
    TLCFP: '0',
    TLCCache: '00',
  },
  Randomization: { RandomSubset: '00', RandomSetOfSubsets: '000' },
  // Internal: the library defines its folds, IsPrefix and its placeholders with these.
  BuiltInFolds: {
    FoldSequence: '200',
    FoldElements: '200',
    FindIndex: '1000',
    IsSequencePrefix: '00',
    Unsupported: '0',
  },
  // Most of these read or write files, run programs, or read the environment.
  Json: {
    ToJson: '0',
    ToJsonArray: '0',
    ToJsonObject: '0',
    JsonSerialize: '00',
    JsonDeserialize: '0',
    ndJsonSerialize: '00',
    ndJsonDeserialize: '0',
  },
  IOUtils: {
    IOSerialize: '000',
    IODeserialize: '00',
    Serialize: '000',
    Deserialize: '00',
    IOEnv: '',
    IOExec: '0',
    IOEnvExec: '00',
    IOExecTemplate: '00',
    IOEnvExecTemplate: '000',
    atoi: '0',
  },
  SVG: { SVGElemToString: '0', NodeOfRingNetwork: '00000', NodesOfDirectedMultiGraph: '000' },
  GraphViz: { DotDiGraph: '011' },
  Statistics: { ChiSquare: '000' },
  CSV: { CSVWrite: '000', CSVWriteRecord: '0000', CSVRead: '000', CSVRecords: '0' },
};

const BUILT_IN: ReadonlyMap<string, ReadonlyMap<string, BuiltIn>> = new Map(
  Object.entries(OPERATORS).map(([module, operators]) => [
    module,
    new Map(
      Object.entries(operators).map(([name, digits]) => {
        const parameters = digits.split('').map(Number);
        return [name, { kind: 'built-in', module, name, arity: parameters.length, parameters }];
      }),
    ),
  ]),
);

export function builtInOperators(module: string): ReadonlyMap<string, BuiltIn> {
  return BUILT_IN.get(module) ?? new Map();
}

/** The modules that have a built-in operator of this name, for EXTENDS hints: "+" is in Naturals. */
export function modulesWithBuiltIn(name: string): readonly string[] {
  return [...BUILT_IN].flatMap(([module, operators]) =>
    operators.has(name) && module !== 'BuiltInFolds' ? [module] : [],
  );
}
