service: venv/bin/uvicorn mealie.app:app --port $PORT
sqlite: { path: data/mealie.db, schema: venv/bin/python -m mealie.db.init_db }
env: { PRODUCTION: 'true', DATA_DIR: data }
