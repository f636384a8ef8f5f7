# Publishes a tag such as v1.2.0. CONTRIBUTING.md says how to make a release.
name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
# Two deployments at once would lose a release.
concurrency:
  group: release
env:
  # Keep it the same in all workflows. Newer compilers bring new lints and other sizes.
  RUSTUP_TOOLCHAIN: 1.95.0
jobs:
  publish:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      # Creates the release on GitHub.
      contents: write
      # Replaces the site on GitHub Pages, which checks who asks for it.
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    env:
      GH_TOKEN: ${{ github.token }}
      TAG: ${{ github.ref_name }}
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - uses: actions/setup-node@53b83947a5a98c8d113130e565377fae1a50d02f # v6.3.0
        with:
          node-version: 20
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --no-self-update --profile minimal --component rust-src
      - run: cargo xtask release
      - name: Check that the tag is the version in Cargo.toml
        run: test -f "target/publish/rollscope-${TAG#v}.zip"
      - name: Create the release, unless this is a second attempt
        run: |
          gh release view "$TAG" ||
            gh release create "$TAG" target/publish/* --verify-tag --title "Rollscope ${TAG#v}" \
              --notes "[What is new]($GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$TAG/CHANGELOG.md)"
      - name: Put all releases into one folder, because a deployment replaces the whole site
        run: |
          gh release list --exclude-drafts --limit 1000 --json tagName --jq '.[].tagName' |
            xargs -I {} gh release download {} --pattern 'rollscope-*.zip' --dir target/archives
          cargo xtask site target/archives
          # GitHub Pages compresses files itself.
          find target/site -name '*.br' -delete -o -name '*.gz' -delete
      - uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9 # v5.0.0
        with:
          path: target/site
      - uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0
        id: deployment
