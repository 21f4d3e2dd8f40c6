<?xml version="1.0" encoding="UTF-8"?>
<testsuites>
<testsuite name="quorate check" tests="1" failures="0" errors="0" skipped="0">
<testcase classname="quorate check" name="history.jsonl" time="0.377"/>
</testsuite>
<!-- Written by quorate, checksum 21f35745983787d077bdc83977165165 --></testsuites>
