guard: snapshot-usable
title: The snapshot can still be restored
parameters:
  namespace: { type: name, description: Namespace of a VolumeSnapshot }
  snapshot: { type: name, description: "Its name, or snap-ID" }
  at: { type: string, default: "", description: When it must have been taken; empty for any time }
steps:
  - { id: latest, run: snapshot-state, with: { namespace: "${params.namespace}", snapshot: "${params.snapshot}" } }
  - { id: usable, assert: steps.latest.ready, message: "${params.snapshot} cannot be used any more." }
  - id: same
    assert: params.at in ["", steps.latest.at]
    message: Another snapshot has the name ${params.snapshot} now. Abort this run, and start again.
