reads: [ValidateStateMachineDefinition]
not-secret:
  - "*Input.input"
  - "*Input.definition"
  - "*Input.cause"
  - code
  - description
  - error
  - location
  - message
  - redriveStatusReason
  - stateName
changes:
  # AWS remembers its token for 15 minutes only.
  RedriveExecution: { risk: disruptive, repeat: ask }
