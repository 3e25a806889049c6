# Each rollback needs the lock that the other run holds.
files:
  first:
    steps:
      - { id: one, lock: x, action: store.ask, with: { host: a, value: new } }
      - { id: apart, wait: 3s }
      - { id: two, lock: "y", action: store.ask, with: { host: b, value: new }, on-failure: undo }
  second:
    steps:
      - { id: three, lock: "y", action: store.ask, with: { host: b, value: new } }
      - { id: later, wait: 3s }
      - { id: four, lock: x, action: store.ask, with: { host: a, value: new }, on-failure: undo }
deviations:
  "first two store.ask #1": refused 1
  "second four store.ask #1": refused 1
