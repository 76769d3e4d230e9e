# If you have replaced the supplied content, create the repository variable OWN_CONTENT with the
# value true, under Settings > Secrets and variables > Actions. The checks then leave out the tests
# that need the supplied content.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 4 * * 1'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

defaults:
  run:
    shell: bash

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version-file: .nvmrc
          cache: npm
      - run: npm run ${{ vars.OWN_CONTENT == 'true' && 'test:own-content' || 'test' }}
      - if: ${{ !cancelled() && runner.os == 'Linux' }}
        run: npm run lint

  # The extended suite needs the supplied content.
  all-checks:
    if: contains(fromJSON('["schedule", "workflow_dispatch"]'), github.event_name) && vars.OWN_CONTENT != 'true'
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version-file: .nvmrc
          cache: npm
      - name: Install the web servers and fonts
        run: |
          sudo apt-get update
          sudo apt-get install -y apache2-bin media-types nginx fonts-liberation fonts-dejavu-core
      - run: .ci/run
