skeleton: checked
steps:
  - { id: before, script.read: { file: look.sh } }
  - { id: change, slot: required, gate: Go on? }
  - { id: after, slot: required }
