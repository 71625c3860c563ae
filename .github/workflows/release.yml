# Builds a tagged release, and leaves a draft of it on GitHub. It runs no tests: docs/releases.md has the steps before the tag.
name: Release

on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+']

permissions: {}

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # Without the cache, so that a release has nothing that another run has stored.
      - uses: ./.github/actions/java-and-maven
      - name: Check that the tag names the version
        run: |
          version="$(sed -n 's|^  <version>\(.*\)</version>.*|\1|p' pom.xml)"
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but pom.xml has $version"
            exit 1
          fi
      - name: Build the jar, and the distribution with deploy/distribution/pack
        run: mvn -B -Dquick -Pdist,examples clean package -DskipTests
      # They are not pushed: deploy/swarm/install.sh builds them from the distribution.
      - name: Build the images
        run: LANDFALL_TAG="${GITHUB_REF_NAME#v}" deploy/images/build
      - name: Collect the files
        run: |
          mkdir target/release
          cd target/release
          ln ../"landfall-${GITHUB_REF_NAME#v}.tar.gz" ../landfall-combine.jar ../combine.cmd ../bom.json .
          sums="$(sha256sum -- *)"
          echo "$sums" >SHA256SUMS
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: target/release/
          compression-level: 0
          retention-days: 7
          if-no-files-found: error

  # Only this job may write, and it runs nothing of the build.
  draft:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - name: Make a draft of the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "Landfall ${GITHUB_REF_NAME#v}" \
            --notes "See the [changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)." ./*
