version: 2
updates:
  - package-ecosystem: npm
    directories: [/, /src/cli/setup/node-for-linux]
    schedule:
      interval: monthly
    ignore:
      # The layout tests need the character widths of version 3.
      - dependency-name: inter-ui
        versions: ['>=4']
      # The project does not support every major version of Node.
      - dependency-name: node-linux-*
        update-types: [version-update:semver-major]
    groups:
      minor-updates:
        update-types: [minor, patch]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
