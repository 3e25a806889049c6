name: Wrong diagnosis
description: Tasuki named the wrong cause, named none, or reported a healthy workload. 日本語でも構いません。
body:
  - type: input
    id: version
    attributes:
      label: Version
      description: >-
        The output of `tasuki --version`.
    validations: { required: true }
  - type: textarea
    id: said
    attributes:
      label: What Tasuki said
    validations: { required: true }
  - type: textarea
    id: cause
    attributes:
      label: What the cause really was
      description: >-
        Say how you found it, or that nothing was wrong.
    validations: { required: true }
  - type: textarea
    id: snapshot
    attributes:
      label: Snapshot
      description: >-
        While the fault lasts, run `tasuki diagnose NAMESPACE --snapshot snapshot.json`, and attach the file. It gives us the same
        answer without your cluster. If you cannot share one, say so.
    validations: { required: true }
  - type: checkboxes
    id: read
    attributes:
      label: Before you attach it
      description: A snapshot has no values of Secrets, but it has names, addresses and log lines. `--mask REGEX` hides more.
      options:
        - { label: "I have read what I attach, and it may be public.", required: true }
