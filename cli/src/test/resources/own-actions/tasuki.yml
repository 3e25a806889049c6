runbooks: [own]
shipped: []
people: { members: { aiko: {}, ben: {} }, groups: { "@sre": [aiko, ben] } }
clusters:
  lab: { owner: "@sre", account: main, environment: staging }
accounts:
  main:
    id: "123456789012"
    environment: staging
    regions: [ap-northeast-1]
    owner: "@sre"
    read: { role: "arn:aws:iam::123456789012:role/read" }
    change: { role: "arn:aws:iam::123456789012:role/change" }
plugins: { folder: plugins }
