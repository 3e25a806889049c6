runbooks: [runbooks]
shipped: [node-replace]
people:
  members: { aiko: {}, ben: {} }
  groups: { "@sre-oncall": [aiko, ben] }
clusters:
  lab: { owner: "@sre-oncall", account: main }
accounts:
  main:
    id: "123456789012"
    regions: [ap-northeast-1]
    owner: "@sre-oncall"
    read: { role: "arn:aws:iam::123456789012:role/tasuki-read" }
    change: { role: "arn:aws:iam::123456789012:role/tasuki-change" }
