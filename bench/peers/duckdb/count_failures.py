"""Counts the failed requests of each service and minute in a folder of logs with DuckDB (MIT), on one thread."""
import sys

import duckdb

QUERY = r"""
WITH requests AS (
  SELECT regexp_extract(filename, '([a-z]+)[^/]*$', 1) AS service, line,
         regexp_extract(line, '(?:HTTP/1.1" |status(?:Code)?"?[=:] ?)(\d\d\d)', 1) AS status
  FROM read_csv(?, columns = {'line': 'VARCHAR'}, delim = '\x01', quote = '', escape = '',
                header = false, auto_detect = false, filename = true)
)
SELECT service,
       coalesce(nullif(regexp_extract(line, '[T:](\d\d:\d\d):\d\d[. ]', 1), ''),
                strftime(epoch_ms(try_cast(regexp_extract(line, '"time":(\d+)', 1) AS BIGINT)), '%H:%M')) AS minute,
       count(*) AS total, count(*) FILTER (status >= '500') AS failed
FROM requests WHERE status <> '' GROUP BY ALL ORDER BY failed DESC LIMIT 10
"""

if sys.argv[1] == "--versions":
    print("DuckDB", duckdb.__version__)
else:
    print(duckdb.connect(config={"threads": 1}).execute(QUERY, [sys.argv[1] + "/*.log"]).fetchall())
