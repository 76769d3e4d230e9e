version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: monthly
    ignore:
      # The layout tests need the character widths of version 3.
      - dependency-name: inter-ui
        versions: ['>=4']
    groups:
      minor-updates:
        update-types: [minor, patch]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
