"""A client for script-client.ts."""
import json
import sys

import pymongo

client = pymongo.MongoClient(sys.argv[1])
for line in sys.stdin:
    try:
        replies = [client[each.pop("$db", "app")].command(each) for each in json.loads(json.loads(line))]
        answer = {"result": replies[-1].get("cursor", {}).get("firstBatch")}
    except pymongo.errors.PyMongoError as error:
        answer = {"error": {"name": type(error).__name__}}
    print(json.dumps(answer), flush=True)
