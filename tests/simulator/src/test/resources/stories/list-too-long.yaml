# The key must not be revoked if the new one cannot be installed.
files:
  first:
    lock: x
    steps:
      - id: rotate
        gate: Go?
        steps:
          - { id: revoke, action: store.ask, with: { host: a, value: old }, undo: { none: It stays. } }
          - id: hosts
            foreach: { in: "['a', 'b', 'c']", as: host, max: 2 }
            steps:
              - { id: install, action: store.ask, with: { host: "${host}", value: new } }
deviations: {}
