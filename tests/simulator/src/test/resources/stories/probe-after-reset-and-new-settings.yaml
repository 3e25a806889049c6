files:
  first:
    steps:
    - id: loop1
      foreach:
        in: "['a', 'b', 'c']"
        as: item1
      gate:
        ask: Go?
      steps:
      - id: change2
        action: plugin.token
        with:
          host: "${item1}"
          value: "${run.runbook}"
deviations:
  'first loop1.0/change2 plugin.token has begun #1': history-lost 10
  'first loop1.0/change2 plugin.token #2': worker-dies-after-the-fence 10
  'first loop1.2/change2 plugin.token has acted #1': reset 8
  'first loop1.0/change2:settle timer #2': settings-change 6
