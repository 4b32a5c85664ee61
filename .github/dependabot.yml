version: 2
updates:
  - package-ecosystem: maven
    directories: [/]
    schedule: {interval: weekly}
    groups:
      libraries: {patterns: ['*'], update-types: [minor, patch]}
    # The nodes patch Aeron's classes, and Agrona and SBE must fit it. See docs/internals/decisions/consensus.md.
    ignore:
      - dependency-name: 'io.aeron:*'
      - dependency-name: 'org.agrona:*'
      - dependency-name: 'uk.co.real-logic:sbe-*'
  - package-ecosystem: npm
    directories: [/build-tools/lint, /build-tools/site, /client-gateway/src/test/node]
    schedule: {interval: weekly}
    groups:
      tools: {patterns: ['*'], update-types: [minor, patch]}
  - package-ecosystem: docker
    directories: [/ops/deploy/docker]
    schedule: {interval: weekly}
  - package-ecosystem: github-actions
    directories: [/]
    schedule: {interval: weekly}
    groups:
      actions: {patterns: ['*']}
