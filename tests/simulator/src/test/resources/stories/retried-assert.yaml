files:
  first:
    steps:
    - id: both2
      parallel:
      - id: branch4
        steps:
        - id: change5
          action: store.ask
          with:
            host: "${params.host}"
            value: "on"
        - id: check11
          assert: state.change5 == 'skipped'
          message: It is wrong.
          on-failure: hold
deviations: {}
