files:
  first:
    steps:
    - id: loop1
      foreach:
        in: "['a', 'b']"
        as: item1
        at-most: 2
      steps:
      - id: change2
        action: plugin.token
        with:
          host: "${item1}"
          value: "on"
      - id: check3
        assert: steps.change2.receipt == 'skipped'
        message: It is wrong.
        on-failure: hold
deviations:
  'first loop1.1/change2 plugin.token #2': worker-dies-after-the-request 5
