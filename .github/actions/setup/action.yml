name: setup
description: Installs Node.js, and micromamba for the programs that come from conda-forge.

inputs:
  node:
    description: The major version of Node.js.
    default: "24"

runs:
  using: composite
  steps:
    - uses: actions/setup-node@v6
      with:
        node-version: ${{ inputs.node }}
    - uses: mamba-org/setup-micromamba@v2
      with: { init-shell: none }
