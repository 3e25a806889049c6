files:
  first:
    steps:
    - id: read1
      action: store.get
      with:
        host: "${params.host}"
    - id: change2
      finally:
      - id: group3
        steps:
        - id: both7
          parallel:
          - id: change9
            action: plugin.ask
            with:
              host: "${params.host}"
              value: "${run.runbook}"
          - id: change12
            action: plugin.safe
            with:
              host: c
              value: "on"
        timeout: 40s
      action: store.safe
      with:
        host: "${params.host}"
        value: "${steps.read1.text}"
deviations:
  'first change12 plugin.safe has begun #1': host-down 5
