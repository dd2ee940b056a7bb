# Grades a class with one runner per shard. Copy this file to .github/workflows/ in a private repository that
# contains the workbook and a `submissions` folder. See grader/docs/CLASSES.md.
name: Grade the class
on:
  workflow_dispatch:
    inputs:
      seed:
        description: First seed (random by default)
        required: false
permissions:
  contents: read
jobs:
  # All shards use the same seed, so that every student gets the same tests.
  seed:
    runs-on: ubuntu-latest
    outputs:
      seed: ${{ steps.draw.outputs.seed }}
    steps:
      - id: draw
        env:
          SEED: ${{ inputs.seed }}
        run: echo "seed=${SEED:-$(shuf -i 1-2000000000 -n 1)}" >> "$GITHUB_OUTPUT"
  grade:
    needs: seed
    runs-on: ubuntu-latest
    timeout-minutes: 350
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 24
      - run: sudo apt-get update && sudo apt-get install -y bubblewrap
      # The sandbox needs user namespaces, which Ubuntu 24.04 restricts by default.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: npm ci
      - env:
          SEED: ${{ needs.seed.outputs.seed }}
          SHARD: ${{ matrix.shard }}/${{ strategy.job-total }}
        run: node grader/bin/grade.js class submissions --out results --shard "$SHARD" --seed "$SEED"
      - uses: actions/upload-artifact@v7
        with:
          name: part-${{ matrix.shard }}
          path: results
  merge:
    needs: grade
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 24
      - run: npm ci
      - uses: actions/download-artifact@v7
        with:
          pattern: part-*
          path: parts
      - run: node grader/bin/grade.js class merge parts/* --out results
      - uses: actions/upload-artifact@v7
        with:
          name: results
          path: results
