psql -Atc "select identifier from verification"
