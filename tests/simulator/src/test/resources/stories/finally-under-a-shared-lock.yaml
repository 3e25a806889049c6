# The next item's finally relies on a lock that the run still holds for the item before it.
files:
  first:
    steps:
      - id: hosts
        foreach: { in: "['a', 'b']", as: host }
        steps:
          - id: locked
            lock: x
            finally:
              - { id: change1, action: plugin.probe, with: { host: "${host}", value: "on" } }
            steps:
              - { id: change2, when: params.host == '', action: plugin.probe, with: { host: b, value: "on" } }
deviations: {}
