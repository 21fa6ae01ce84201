name: test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  all:
    name: all tests, as root
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 22, cache: npm }
      - uses: mamba-org/setup-micromamba@v2
        with: { init-shell: none }
      - run: sudo env "PATH=$PATH" .ci/run

  # Catches a test that needs root or a system program and does not say so.
  newcomer:
    name: only Node.js and npm, as an ordinary user
    runs-on: ubuntu-latest
    timeout-minutes: 45
    container:
      image: node:20.19-bookworm-slim
      options: --init
    steps:
      - uses: actions/checkout@v4
      # The storage engine links this library, which the slim image lacks.
      - run: apt-get update && apt-get install -y --no-install-recommends libatomic1
      - run: chown -R node . && runuser -u node -- env HOME=/home/node npm test
