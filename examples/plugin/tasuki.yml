plugins:
  folder: target/plugins       # relative to this file
  flags:                       # the first part of the actions' names
    settings: { url: "http://127.0.0.1:8765" }
    secrets: { token: "env:FLAG_TOKEN" }

people:
  members: { hanako: {}, taro: {} }
  groups: { "@sre": [hanako, taro] }
policy:
  gates: [{ approvers: ["@sre"] }]
