common:
  service: node service.cjs
  mongodb: node service.cjs seed
  actions: [{ post: /, times: 2 }]
cases:
  # Two requests find the last item in stock, and both take it.
  oversell:
    never:
      negative stock: select from quorate.mongodb where collection = 'stock' and document->>'count' < 0
  # Two requests find no user, and both insert one. The fix is a unique index.
  duplicateUser:
    never:
      registered twice: select from quorate.mongodb where collection = 'users' having count(*) > 1
  # Two transactions read the same snapshot, and change different documents.
  writeSkew:
    actions: [{ post: /ann }, { post: /bob }]
    never:
      nobody on call: select from quorate.mongodb where collection = 'doctors' and document->>'onCall' having count(*) = 0
  # One write of a transaction lacks the session, and survives the abort.
  missingSession:
    actions: [{ post: / }]
    finally:
      money changed: select from quorate.mongodb where collection = 'accounts' having sum(document->>'balance') <> 200
  # After an unknown commit result, the handler repeats the transaction instead of the commit.
  unknownCommit:
    actions: [{ post: / }]
    retry: { attempts: 1 }
    never:
      applied twice: &twice select from quorate.mongodb where collection = 'accounts' and document->>'balance' > 110
  # The handler retries updateMany, which is not a retryable write.
  unsafeRetry:
    actions: [{ post: / }]
    retry: { attempts: 1 }
    never:
      applied twice: *twice
