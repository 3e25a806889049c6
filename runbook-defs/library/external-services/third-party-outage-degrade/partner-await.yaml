block: partner-await
title: Wait for the partner, with a fallback that a person switches on and off
summary: >-
  Tasuki reaches no service of feature flags. The task is taken back when the partner is back, or when the run is undone.
  After 48 hours the run waits for a person, and the fallback stays on.
parameters:
  url: { type: string, description: The partner's health URL }
  task: { type: text, max: 500, description: What a person does meanwhile; empty for nothing }
  steady: { type: duration, min: 5s, max: 1h, description: How long it must stay healthy }
steps:
  - steps:
      - id: degrade
        title: A person switches the fallback on
        when: params.task != ""
        action: people.task
        with: { text: "${params.task}", who: ["@owner"] }
        undo: { none: It is switched off at the end in any case. }
      - id: back
        title: Wait for the partner
        action: http.probe
        with: { url: "${params.url}" }
        keep: { ok: result.ok }
        until: result.ok
        every: '${params.steady < duration("1m") ? duration("5s") : duration("1m")}'
        stable: ${params.steady}
        within: 48h                       # then the run is held here, inside the group, so "finally" does not run yet
    finally:
      - id: restore
        title: A person switches the fallback off
        when: state.degrade == "done"
        action: people.task
        with: { text: "${params.task}", who: ["@owner"], takesBack: true }
