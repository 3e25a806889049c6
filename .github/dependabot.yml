# The Go modules under tools/programs pin the programs that tests run against, and are upgraded by hand.
version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /tools/programs/lint, /examples/plugin]
    schedule: { interval: weekly }
    groups:
      aws: { patterns: ["software.amazon.awssdk:*"] }   # the models must then be generated again
      others: { update-types: [minor, patch] }
  - package-ecosystem: pip
    directories: [/tools/programs/moto, /tools/programs/mcp, /tools/aws-models, /tools/site, /tools/recording, /tests/bench/diagnose, /tests/bench/peers]
    schedule: { interval: monthly }
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/tools]
    schedule: { interval: monthly }
