"""Prints, as JSON, the generated settings that pass Patroni's configuration validator."""

import json

import yaml
from patroni.validator import schema

with open("dynamic.yaml", encoding="utf8") as file:
    settings = yaml.safe_load(file)
verdicts = {str(verdict.path): verdict.status for verdict in schema.validate({"bootstrap": {"dcs": settings}})}
print(json.dumps({"patroni": {name: value for name, value in settings.items() if verdicts[f"bootstrap.dcs.{name}"]}}))
