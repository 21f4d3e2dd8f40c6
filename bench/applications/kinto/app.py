import collections.abc
import os

collections.Mapping = collections.abc.Mapping  # These releases predate Python 3.10.
import kinto

URL = os.environ["DATABASE_URL"]
SETTINGS = {
    "kinto.storage_backend": "kinto.core.storage.postgresql",
    "kinto.storage_url": URL,
    "kinto.permission_backend": "kinto.core.permission.postgresql",
    "kinto.permission_url": URL,
    "kinto.userid_hmac_secret": "test",
    "multiauth.policies": "basicauth",
}
web = kinto.main({}, **SETTINGS)

if __name__ == "__main__":
    web.registry.storage.initialize_schema()
    web.registry.permission.initialize_schema()
