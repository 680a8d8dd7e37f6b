# Runs the full suite in shards on Debian, and the README's test command on Windows and macOS. Once a week and for a release's tag, it's
# the long run. A fork runs them only for a pull request, a release or on request, so that syncing a teacher's fork doesn't.
name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
  workflow_call:
  schedule:
    - cron: '17 2 * * 0'

permissions:
  contents: read

concurrency:
  group: test-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  full:
    if: ${{ !github.event.repository.fork || github.event_name == 'pull_request' || github.event_name == 'workflow_dispatch' || github.ref_type == 'tag' }}
    runs-on: ubuntu-latest
    # Ubuntu has the browsers only as snaps.
    container:
      image: buildpack-deps:bookworm
      options: --init --shm-size=2g
    timeout-minutes: ${{ (github.event_name == 'schedule' || github.ref_type == 'tag') && 300 || 45 }}
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # The long run builds earlier releases.
          fetch-depth: 0
      # The checkout and the home directory belong to another user, which git and Firefox refuse.
      - run: chown -R root . "$HOME"
      - run: .ci/install-packages
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci
      - run: npm run ${{ (github.event_name == 'schedule' || github.ref_type == 'tag') && 'test:long' || 'test:full' }} -- --shard ${{ matrix.shard }}/${{ strategy.job-total }}

  test:
    # The tests are known to pass only on Linux, so these systems don't decide a release.
    if: github.ref_type != 'tag' && (!github.event.repository.fork || github.event_name == 'pull_request' || github.event_name == 'workflow_dispatch')
    runs-on: ${{ matrix.system }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        system: [windows-latest, macos-latest]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm cit
