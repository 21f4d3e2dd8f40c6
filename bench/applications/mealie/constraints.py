"""Prints the versions in Mealie's lock file."""
import tomllib

with open('source/poetry.lock', 'rb') as file:
    for package in tomllib.load(file)['package']:
        print(f"{package['name']}=={package['version']}")
