files:
  first:
    steps:
    - id: loop1
      foreach:
        in: "['a', 'b']"
        as: item1
      finally:
      - id: both2
        parallel:
        - id: call4
          run: child
          with:
            host: "${params.host}"
      steps:
      - id: change15
        action: store.token
        with:
          host: "${item1}"
          value: "${run.runbook}"
  child:
    steps:
    - id: loop5
      foreach:
        in: "['a', 'b', 'c']"
        as: item5
        at-most: 2
      finally:
      - id: loop7
        foreach:
          in: "['a', 'b', 'c']"
          as: item7
          stop-after: 3
        steps:
        - id: change8
          action: plugin.safe
          with:
            host: "${item7}"
            value: "${run.runbook}"
      steps:
      - id: change9
        action: store.token
        with:
          host: "${item5}"
          value: "${run.runbook}"
deviations:
  'first:call4 loop5.0/change9 store.token #1': worker-dies-after-the-fence 4
  'first:call4 loop5.0/change9 store.token has begun #2': no-worker 12
