name: Nightly

on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  all:
    uses: ./.github/workflows/ci.yml
    with:
      all: true

  container:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 22
          cache: npm
      - run: npm ci && npm pack --ignore-scripts && npm install --global ./quorate-*.tgz
      - name: Find and fix a race in the container
        run: |
          cp -r e2e/linux/project "$RUNNER_TEMP/my shop"
          cd "$RUNNER_TEMP/my shop"
          quorate container up
          quorate doctor | grep 'the tests run through'
          status=0
          quorate scan requests.yaml || status=$?
          test "$status" = 1
          test -O quorate-findings
          sed -i 's/and not used/& for update/' server.py
          quorate test quorate-findings
          quorate container down
          test -z "$(docker container ls --all --quiet --filter name=quorate-)$(docker volume ls --quiet --filter name=quorate-)"
