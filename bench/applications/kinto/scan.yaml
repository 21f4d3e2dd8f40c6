service: venv/bin/gunicorn -b 127.0.0.1:$PORT app:web
postgres: venv/bin/python app.py
