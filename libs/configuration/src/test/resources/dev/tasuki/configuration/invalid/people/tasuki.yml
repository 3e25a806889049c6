people:
  members:
    Aiko: { slack-user: aiko }
    ben:
      slack-user: U012
      tokens: [ { hash: "sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08", expires: soon } ]
    chie: { slack-user: U012 }
  groups:
    sre: [ben]
    "@owner": [ben]
    "@ic": ben
