# The names that each entry point of the library exports.
quorate:
  values: [QuorateError, callTool]
  types: [CallOptions, Path, Progress, ToolInput, ToolName, ToolOutput]
quorate/histories:
  values: [checkHistory, createRecorder]
  types:
    [CustomModelCheck, Effect, HistoryCheck, HistoryResult, Invocation, Model, ModelOperation, Operation, Recorder, RecorderOptions]
quorate/tla:
  values: [checkSpecification, replayBehaviors, replayCounterexample]
  types: [CounterexampleReplay, Driver, Mismatch, ReplayModel, ReplayResult, SpecificationInput, SpecificationResult, Values]
quorate/quorum:
  values: [analyzeQuorum]
  types: [QuorumInput, QuorumResult]
quorate/test:
  values: [VerdictError, assertHolds, defineStub, defineWorkload, testNode, testService]
  types:
    [CheckResult, CheckedRun, Entry, Instruction, NodeTest, NodeTestResult, RequestBody, RequestError, ResponseBody, Scenario, Script,
    ScriptContext, ServiceTest, StubCall, StubContext, StubHandler, StubRequest, StubResponse, SuccessfulEntry, UnsuccessfulEntry, WorkloadDefinition]
