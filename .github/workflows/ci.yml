name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    container:
      # .ci/run installs Debian 12's packages, as root.
      image: buildpack-deps:bookworm
      # Tests mount with FUSE, make network namespaces, and wait until killed processes are gone.
      options: --privileged --init
    env:
      # Java takes the home from /etc/passwd, and the scripts and the cache must use the same.
      HOME: /root
      LANG: C.UTF-8
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Let Git read the checkout, which belongs to another user
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: ./.github/actions/java-and-maven
        with:
          cache: maven
      - uses: actions/setup-node@v7
        with:
          node-version: '26'
      # For build/actionlint.
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: .ci/run
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-logs
          path: |
            target/landfall-build.log
            target/test-logs/
