# The bug is a 500 without a fault, which needs no check.
service: venv/bin/gunicorn -b 127.0.0.1:$PORT app:web
postgres: venv/bin/python app.py
setup:
  - { put: /v1/buckets/blog, headers: &ann { Authorization: Basic YW5uOnRlc3Q= }, json: {} }
  - { put: /v1/buckets/blog/collections/posts, headers: *ann, json: {} }
  - { put: /v1/buckets/blog/collections/posts/records/p1, headers: *ann, json: { data: { title: Hello } } }
actions:
  - { delete: /v1/buckets/blog/collections/posts/records/p1, headers: *ann, times: 2 }
finally:
  deleted record remains: select id from records, quorate.responses where ok and id = 'p1' and not deleted
