# A responder skips one failed read and undoes at the next. The first undo meets an edit.
files:
  one_off:
    steps:
      - { id: raise, action: store.safe, with: { host: a, value: "on" } }
      - { id: look, action: store.get, with: { host: a }, evidence: The line }
      - { id: open, action: store.safe, with: { host: b, value: "on" } }
      - { id: check, action: store.get, with: { host: b }, evidence: The line }
deviations:
  "one_off look store.get #1": refused 1
  "one_off look hold #1": skip 1
  "one_off check store.get #1": refused 1
  "one_off check hold #1": undo 1
  "one_off open/undo store.safe-back #1": conflict 1
