block: partner-await
title: Wait for the partner, with a manual fallback
summary: >-
  Tasuki does not connect to feature flag services. A responder is asked to switch the fallback off when the partner is
  back, or when the run is undone. After 48 hours the run is held, and the fallback stays on.
parameters:
  url: { type: string, description: The partner's health URL }
  task: { type: text, max: 500, description: The manual task for the outage; empty for none }
  steady: { type: duration, min: 5s, max: 1h, description: How long it must stay healthy }
steps:
  - steps:
      - id: degrade
        title: Switch the fallback on manually
        when: params.task != ""
        action: people.task
        with: { text: "${params.task}", who: ["@owner"] }
        undo: { none: It is always switched off at the end. }
      - id: back
        title: Wait for the partner
        action: http.probe
        with: { url: "${params.url}" }
        keep:
          ok: result.ok
          says: 'result.reachable ? "HTTP " + string(result.status) : result.error'
        until: result.ok
        status: the partner gives ${result.says}
        every: ${unlessBrief(params.steady, "1m")}
        stable: ${params.steady}
        within: 48h                       # then the run is held here, inside the group, so "finally" does not run yet
    finally:
      - id: restore
        title: Switch the fallback off manually
        when: state.degrade == "done"
        action: people.task
        with: { text: "${params.task}", who: ["@owner"], takesBack: true }
