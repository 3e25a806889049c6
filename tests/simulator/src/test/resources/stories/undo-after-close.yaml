files:
  first:
    steps:
    - id: choice1
      gate:
        ask: Go?
      lock: "y"
      choose:
      - when: params.host != ''
        steps:
        - id: loop2
          foreach:
            in: "['a', 'b', 'c']"
            as: item2
            at-most: 2
          steps:
          - id: change3
            action: store.ask
            with:
              host: "${item2}"
              value: "${run.runbook}"
          - id: change20
            finally:
            - id: read21
              action: store.get
              with:
                host: "${item2}"
            action: script.run
            with:
              runner: hosts
              identity: deploy
              host: "${item2}"
              script: change
              env:
                VALUE: "on"
              outputs:
                receipt: string
            undo:
            - id: change23
              action: script.run
              with:
                runner: hosts
                identity: deploy
                host: "${input.host}"
                script: change
                env:
                  VALUE: "${steps.change20.outputs.receipt.orValue('none')}"
                outputs:
                  receipt: string
                probe: check
      otherwise: []
  second:
    lock: x
    steps:
    - id: choice30
      gate:
        ask: Go?
      choose:
      - when: params.host != ''
        steps:
        - id: loop31
          foreach:
            in: "['a', 'b', 'c']"
            as: item31
            at-most: 2
          steps:
          - id: group32
            steps:
            - id: read33
              action: store.get
              with:
                host: "${item31}"
            - id: change34
              action: script.run
              with:
                runner: hosts
                identity: deploy
                host: "${item31}"
                script: change
                env:
                  VALUE: "${steps.read33.text}"
                outputs:
                  receipt: string
                probe: check
              undo:
              - id: change36
                action: script.run
                with:
                  runner: hosts
                  identity: deploy
                  host: "${item31 + ''}"
                  script: change
                  env:
                    VALUE: "on"
                  outputs:
                    receipt: string
                  probe: check
          - id: change39
            lock: "y"
            action: script.run
            with:
              runner: hosts
              identity: deploy
              host: "${item31}"
              script: change
              env:
                VALUE: "on"
              outputs:
                receipt: string
            undo:
            - id: change40
              action: script.run
              with:
                runner: hosts
                identity: deploy
                host: "${input.host}"
                script: change
                env:
                  VALUE: "${steps.change39.outputs.receipt.orValue('none')}"
                outputs:
                  receipt: string
                probe: check
      otherwise: []
deviations:
  'first loop2.1/change3 store.ask #1': worker-dies-after-the-request 1
  'second loop31.0/read33 store.get #1': request-lost 4
  'first loop2.1/change3 store.ask has acted #1': continues-as-new 7
  'second loop31.1/change39:lock-late timer #1': approver-leaves 6
  'second loop31.0/change34 script.run has acted #1': host-dead 11
  'first loop2.2/change3 hold #2': close 12
  'first loop2.1/read21 store.get #1': request-lost 9
