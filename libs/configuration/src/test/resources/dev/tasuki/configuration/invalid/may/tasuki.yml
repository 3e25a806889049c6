people:
  members: { aiko: {} }
  groups: { "@sre": [aiko] }
alerts:
  main: { source: alertmanager, tokens: [env:TOKEN], targets: [] }
policy:
  may:
    - { verbs: [exceute], who: ["@sre"] }
    - { verbs: [execute], who: ["@sree", aikko, "alert:mian", "alert:main", aiko] }
    - { runbooks: [node-replace], environment: [staging] }
