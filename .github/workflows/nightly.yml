name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  long:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        # The names in test/harness/long.ts, except `image`, which needs a Debian host.
        name:
          [
            sim,
            mutants,
            fuzz,
            chaos,
            network,
            kills,
            transactions,
            console,
            tables,
            indexes,
            dev,
            transfer,
            backup,
            handoff,
            growth,
            cores,
            upgrade,
            disks,
            package,
            machines,
            terraform,
            docs,
            soak,
          ]
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 22, cache: npm }
      - uses: mamba-org/setup-micromamba@v2
        with: { init-shell: none }
      - run: sudo env "PATH=$PATH" .ci/install
      - if: ${{ matrix.name == 'terraform' }}
        run: |
          micromamba create -y -p "$RUNNER_TEMP/tofu" -c conda-forge opentofu terraform-provider-aws
          echo "$RUNNER_TEMP/tofu/bin" >> "$GITHUB_PATH"
      - run: sudo env "PATH=$PATH" TEST_SKIPS=fail npm run test:long ${{ matrix.name }}
      - if: ${{ !cancelled() && matrix.name == 'chaos' }}
        uses: actions/upload-artifact@v4
        with: { name: chaos-report, path: chaos.html }
