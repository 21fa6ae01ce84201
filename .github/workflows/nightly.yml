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
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        # The names in test/harness/long-tests.ts, except those that have their own job below.
        name:
          [
            sim,
            mutants,
            scale,
            large,
            fuzz,
            properties,
            chaos,
            regions,
            kills,
            transactions,
            console,
            tables,
            indexes,
            dev,
            import,
            transfer,
            bulk,
            kafka,
            backup,
            handoff,
            growth,
            unattended-growth,
            balancing,
            members,
            cores,
            upgrade,
            disks,
            git-install,
            package,
            machines,
            terraform,
            templates,
            spreadsheet,
            embeddings,
            docs,
            compose,
            soak,
            soak-regions,
          ]
    env:
      NAME: ${{ matrix.name }}
    steps:
      - uses: actions/checkout@v6
        # `growth` and `upgrade` build release 0.2.0 from the history.
        with: { persist-credentials: false, fetch-depth: 0 }
      - uses: ./.github/actions/setup
      - run: sudo env "PATH=$PATH" .ci/install
      - if: matrix.name == 'spreadsheet'
        run: sudo env "PATH=$PATH" .ci/install libreoffice-calc
      - if: matrix.name == 'terraform'
        run: |
          micromamba create -y -p "$RUNNER_TEMP/tofu" -c conda-forge opentofu terraform-provider-aws
          echo "$RUNNER_TEMP/tofu/bin" >> "$GITHUB_PATH"
      - run: sudo env "PATH=$PATH" TEST_SKIPS=fail npm run test:long "$NAME"
      - if: ${{ !cancelled() && matrix.name == 'chaos' }}
        uses: actions/upload-artifact@v7
        with: { name: chaos-report, path: chaos.html }

  kubernetes:
    runs-on: ubuntu-latest
    timeout-minutes: 150
    env:
      TEST_IMAGE: covey:test
      TEST_SDK_IMAGE: covey-sdks:test
      TEST_OLD_IMAGE: covey:old
      TEST_KILL_MACHINE: docker kill
      TEST_START_MACHINE: docker start
      TEST_SKIPS: fail
    steps:
      - uses: actions/checkout@v6
        # The chart and the image of release 0.2.0 come from the history.
        with: { persist-credentials: false, fetch-depth: 0 }
      - uses: ./.github/actions/setup
      - run: sudo env "PATH=$PATH" .ci/install
      - run: |
          export KUBECONFIG=$RUNNER_TEMP/kubeconfig
          kind create cluster --config test/long/kubernetes/kind.yaml
          docker build -f deploy/Dockerfile -t "$TEST_IMAGE" .
          git archive 79399631 | docker build -f deploy/Dockerfile -t "$TEST_OLD_IMAGE" -
          test/long/kubernetes/sdks/prepare.sh "$RUNNER_TEMP/sdks"
          docker build -f test/long/kubernetes/sdks/Dockerfile -t "$TEST_SDK_IMAGE" "$RUNNER_TEMP/sdks"
          kind load docker-image "$TEST_IMAGE" "$TEST_OLD_IMAGE" "$TEST_SDK_IMAGE"
          npm run test:long kubernetes

  # The long test `release` is for machines without Docker. This one has it, and so runs the command itself.
  release:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with: { persist-credentials: false }
      - uses: ./.github/actions/setup
      - run: sudo env "PATH=$PATH" .ci/install
      - run: npm run release -- --repository "$GITHUB_REPOSITORY"
