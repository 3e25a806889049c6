# One file for worker, starter and command line. Change what is marked with <-- and look at the result with
#   bin/tasuki check --config tasuki.yml
# docs/reference/configuration.md explains every key. Secrets stand here only as references: env:NAME or file:/absolute/path.

temporal:
  address: localhost:7233            # <-- host:port of your Temporal server
  namespace: default                 # <-- the namespace that Tasuki's runs are in

links:                               # the links in messages
  temporal-ui: http://localhost:8233 # <-- Temporal's Web UI
  starter: http://localhost:8080     # <-- where users reach the starter

# console: { enabled: true }         # the web console, at links.starter: docs/operate/console.md

runbooks: []                         # <-- folders with runbooks of your own, such as [runbooks]
# shipped: [nodes, pods]             # only these of the shipped runbooks or categories; left out: all

clusters:
  staging:                           # <-- a name of your choice for each cluster
    environment: staging             # <-- such as production; the rules under "policy" go by it
    owner: "@sre"                    # the group that answers for it
    kubeconfig: staging.kubeconfig   # <-- a file, relative to this one
    # Without "change" Tasuki only reads there. Name another identity for it, which may do no more than
    #   bin/tasuki permissions --format rbac
    # lists:
    # change: { context: staging-changes }

people:
  members:                           # <-- everybody who starts runs or decides
    aiko: {}                         # tokens: [{ hash: "sha256:…", expires: 2027-03-31 }]; slack-user: U012AB3CD
    ben: {}
  groups:
    "@sre": [aiko, ben]

policy:
  gates:                             # who may let a change pass; who asked for the run does not count
    - { approvers: ["@owner"], number: 1 }
  may:                               # without a rule for "execute" nobody starts a run that changes anything
    - { verbs: [execute], who: ["@sre"] }
    - { verbs: [command], who: ["@sre"] }   # without this rule, every member may abort a run or move a held one on

# Tasuki needs keys, a journal and a payload store. This makes them, and adds their sections "keys", "journal" and "evidence":
#   bin/tasuki setup --write --config tasuki.yml
# slack:                             # approval requests and answers in Slack
#   channel: C0123ABCD
#   team: T0123ABCD
#   bot-token: env:SLACK_BOT_TOKEN
#   signing-secrets: [env:SLACK_SIGNING_SECRET]

# alerts:                            # POST /alerts/main of the starter
#   main: { source: alertmanager, tokens: [env:ALERT_TOKEN], targets: [staging], start: diagnose }

