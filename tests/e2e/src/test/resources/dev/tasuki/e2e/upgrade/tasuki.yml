# As a team wrote it for the first release: it must open unchanged. The test fills in what stands in ${}, and appends the keys
# that the released "tasuki keys new" printed.
temporal: { address: "${temporal}", namespace: default }
links: { starter: https://tasuki.example.com }
runbooks: [runbooks]
clusters:
  prod-a:
    environment: production
    account: prod
    region: ap-northeast-1
    owner: "@sre-oncall"
    kubeconfig: ${secrets}/kubeconfig
    context: prod-a
    change: { context: prod-a-changes }
accounts:
  prod:
    environment: production
    id: "123456789012"
    owner: "@sre-oncall"
    regions: [ap-northeast-1]
    endpoint: "${aws}"
    access-key-id: file:${secrets}/aws-key-id
    secret-access-key: file:${secrets}/aws-secret-key
people:
  members:
    hanako: { slack-user: ${hanako-slack}, tokens: [{ hash: "${hanako-token}", expires: ${expires} }] }
    taro: { slack-user: ${taro-slack}, tokens: [{ hash: "${taro-token}", expires: ${expires} }] }
  groups:
    "@sre-oncall": [hanako, taro]
policy:
  gates:
    - { approvers: ["@sre-oncall"], number: 1, expires: 1h, valid-for: 1h }
  may:
    - { verbs: [execute], who: ["@sre-oncall", "alert:main"] }
  ${policy}
slack:
  api: "${slack}"
  channel: C0TASUKI01
  team: T0TASUKI01
  bot-token: file:${secrets}/slack-bot-token
  signing-secrets: ["file:${secrets}/slack-signing-secret"]
alerts:
  main: { source: alertmanager, tokens: ["file:${secrets}/alert-token"], targets: [prod-a], start: execute }
storms: { runs-per-hour: 100, loop-after: 20, settle: 0s }
evidence: { folder: evidence }
worker: { management-port: ${worker-management} }
starter: { port: ${starter}, management-port: ${starter-management} }
