guard: snapshot-usable
title: The snapshot can still be restored
parameters:
  namespace: { type: name, description: Namespace of a VolumeSnapshot }
  snapshot: { type: name, description: "Its name, or snap-ID" }
steps:
  - { id: latest, run: snapshot-state, with: { namespace: "${params.namespace}", snapshot: "${params.snapshot}" } }
  - { id: usable, assert: steps.latest.ready, message: "${params.snapshot} cannot be used any more." }
