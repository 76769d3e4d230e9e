version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: monthly
    ignore:
      # docs/code/extending.md gives the reasons, under "Dependencies".
      - dependency-name: satteri
      - dependency-name: '@shikijs/langs'
      - dependency-name: preact
        versions: ['>=11']
      - dependency-name: typescript
        versions: ['>=7']
      - dependency-name: inter-ui
        versions: ['>=4']
    groups:
      minor-updates:
        update-types: [minor, patch]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
