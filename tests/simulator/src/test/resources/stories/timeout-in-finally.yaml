files:
  first:
    steps:
    - id: change2
      finally:
      - id: loop3
        foreach:
          in: "['a', 'b']"
          as: item3
        timeout: 8s
        steps:
        - id: choice5
          choose:
          - when: params.host != ''
            steps:
            - id: change6
              action: store.safe
              with:
                host: "${item3}"
                value: "on"
          otherwise: []
      action: people.task
      with:
        text: "${params.host}"
        who:
        - '@sre'
deviations:
  'first loop3.0/change6 store.safe #1': worker-dies-before-it-reports 8
