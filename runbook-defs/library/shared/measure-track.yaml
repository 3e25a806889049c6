skeleton: measure-track
summary: >-
  Waits until a temporary measure has ended, and reminds its owner until then. It can also offer to end the measure once the reason
  for it is gone, at most once a week in the first four weeks.
steps:
  - { id: reminder, slot: required }      # steps that set "how" to a translated text: what is temporary, and how to end it
  - parallel:
      - steps:
          - { id: first, title: Wait before the first check, wait: 15m }
          - id: inForce                   # a read, with an "until" that holds once the measure has ended
            slot: required
            every: 15m
            within: 180d
            on-failure: continue
          - id: read                      # an object that is gone has no measure; omit this only if inForce has "on-failure: hold"
            assert: state.inForce == "done" || failure.inForce == "not-found"
            message: It is not known whether the measure has ended (${state.inForce} ${failure.inForce}).
            on-failure: hold
          - { id: ended, slot: required } # a "finish"
      - { id: otherEnds, slot: optional } # branches that wait for other ways in which the measure can end
      - id: offers                        # it ends before Temporal's usual retention, after which a change would be refused
        slot: optional
        when: run.mode == "execute"
        foreach: { in: [1, 2, 3, 4], as: offer }
        timeout: 28d
        on-timeout: continue
        steps:
          - { id: later, title: Wait before the next check, wait: '${offer == 1 ? duration("15m") : duration("168h")}' }
          - id: recovered                 # a read, with an "until" that holds once the reason for the measure is gone
            slot: required
            every: 15m
            within: 30d
            on-failure: continue
          - id: restore                   # a "run" of the runbook that ends the measure; this run goes on however that one ends
            slot: required
            when: state.recovered == "done"
            wait: false
            on-failure: continue
      - { id: owner, run: measure-remind, with: { text: "${vars.how.en}", ja: "${vars.how.ja}" } }
