# Builds and publishes a release for a tag such as v1.0.0. docs/internals/releasing.md says what it needs.
name: release

on:
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: read

concurrency: release

jobs:
  build:
    runs-on: ubuntu-latest
    environment: release
    timeout-minutes: 120
    container:
      # As in test.yml.
      image: debian:bookworm
      options: --privileged --init
    defaults:
      run:
        shell: bash
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates git gnupg procps python3
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # bin/lint compares with version 1.0.0.
          fetch-depth: 0
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # No cache: another workflow could have written it.
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
      - uses: actions/setup-node@v5
        with:
          node-version: "26"
          package-manager-cache: false
      - run: bin/release tag --expect "$GITHUB_REF_NAME"
      - run: .ci/run
      - name: Build the site
        run: bin/docs --out target/pages
      - name: Build and sign the packages
        env:
          RELEASE_KEY: ${{ secrets.RELEASE_KEY }}
        run: |
          GNUPGHOME=$(mktemp -d)
          export GNUPGHOME
          trap 'rm -rf "$GNUPGHOME"' EXIT
          printenv RELEASE_KEY | gpg --batch --import
          unset RELEASE_KEY
          bin/package --version "${GITHUB_REF_NAME#v}" --image "ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/craton-hsm"
          mv target/packages/apt target/pages
          sed -n "/^## ${GITHUB_REF_NAME#v} (/,/^## [0-9]/{/^## [0-9]/!p}" CHANGELOG.md >target/notes.md
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: |
            target/packages
            target/notes.md
          if-no-files-found: error
      - uses: actions/upload-pages-artifact@v4
        with:
          path: target/pages

  # It runs none of the project's code, because it may write.
  publish:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v5
        with:
          name: release
      - run: cd packages && sha256sum --check SHA256SUMS
      - name: Publish the image and the charts
        run: |
          version=${GITHUB_REF_NAME#v} registry=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}
          printenv GH_TOKEN | skopeo login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
          printenv GH_TOKEN | helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
          skopeo copy --preserve-digests "oci-archive:packages/craton-hsm-image-$version-linux-amd64.tar" \
              "docker://$registry/craton-hsm:$version"
          for chart in craton-hsm craton-hsm-client; do
              helm push "packages/$chart-$version.tgz" "oci://$registry/charts"
          done
      - name: Publish the files
        run: >-
          gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file notes.md
          --prerelease=${{ contains(github.ref_name, '-') }} packages/*

  # The site and the APT repository have one version, so a release candidate does not replace them.
  site:
    needs: publish
    if: ${{ !contains(github.ref_name, '-') }}
    runs-on: ubuntu-latest
    timeout-minutes: 30
    environment: github-pages
    permissions:
      pages: write
      id-token: write
    steps:
      - uses: actions/deploy-pages@v4
