# GitHub Pages: copy this file to .github/workflows and set the Pages source to "GitHub Actions".
name: Publish
on:
  push:
    branches: [main]
  schedule:
    # Builds every night to publish future-dated posts.
    - cron: '17 3 * * *'
  workflow_dispatch:

permissions:
  contents: read
  pages: write
  id-token: write

# Deployments run one at a time, and a running deployment is never cancelled.
concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  publish:
    runs-on: ubuntu-latest
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version-file: .nvmrc
      - uses: actions/configure-pages@v6
        id: pages
      - run: npm ci
      - run: npm run build
        env:
          SITE_URL: ${{ steps.pages.outputs.base_url }}/
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
          # By default the action omits dotfiles, such as a .well-known folder from public.
          include-hidden-files: true
      - uses: actions/deploy-pages@v5
        id: deployment
