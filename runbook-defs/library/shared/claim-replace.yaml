block: claim-replace
title: Replace a claim with one from a VolumeSnapshot or for another volume, and keep the old volume
parameters:
  namespace: { type: name, description: Its namespace }
  claim: { type: name, description: Its name }
  uid: { type: string, description: UID of the present claim }
  volume: { type: string, description: Its PersistentVolume }
  like: { type: text, max: 8000, description: "Its class, mode, size and access modes, with spaces between" }
  snapshot: { type: name, optional: true, description: The VolumeSnapshot }
  newVolume: { type: name, optional: true, description: Or the PersistentVolume to bind }
  bytes: { type: int, description: Size of the new claim }
steps:
  - set: { like: params.like.split(" ") }
  - set:
      source: 'params.snapshot.optMap(name, dyn({"apiGroup": "snapshot.storage.k8s.io", "kind": "VolumeSnapshot", "name": name}))'
  - set:
      spec: >-
        {?"dataSource": vars.source, ?"volumeName": params.newVolume.optMap(name, dyn(name)), "storageClassName": dyn(vars.like[0]),
        "volumeMode": dyn(vars.like[1]), "accessModes": dyn(vars.like[3].split(",")),
        "resources": dyn({"requests": {"storage": string(params.bytes)}})}
  - id: retain
    title: Keep the old volume when its claim is deleted
    action: kubernetes.patch
    with: { kind: PersistentVolume, name: "${params.volume}", patch: { spec: { persistentVolumeReclaimPolicy: Retain } } }
    undo: { none: Retaining a volume loses no data. }
  - id: remove
    title: Delete the old claim
    action: kubernetes.delete
    with: { kind: PersistentVolumeClaim, namespace: "${params.namespace}", name: "${params.claim}", uid: "${params.uid}" }
    undo:
      - id: free
        title: Let the old volume be bound again
        action: kubernetes.patch
        with: { kind: PersistentVolume, name: "${params.volume}", patch: { spec: { claimRef: { uid: "", resourceVersion: "" } } } }
      - id: rebind
        title: Create a claim for the old volume
        action: kubernetes.apply
        with:
          kind: PersistentVolumeClaim
          namespace: ${params.namespace}
          name: ${params.claim}
          manifest:
            spec:
              { volumeName: "${params.volume}", storageClassName: "${vars.like[0]}", volumeMode: "${vars.like[1]}",
                resources: { requests: { storage: "${vars.like[2]}" } }, accessModes: '${vars.like[3].split(",")}' }
  - { id: removed, assert: steps.remove.gone, message: "Something still uses ${params.claim}.", on-failure: hold }
  - id: create
    title: Recreate the claim with the restored data
    action: kubernetes.apply
    with:
      kind: PersistentVolumeClaim
      namespace: ${params.namespace}
      name: ${params.claim}
      manifest:
        spec: ${vars.spec}
    undo:
      - id: discard
        title: Delete the restored claim, with what was written to it
        when: steps.create.uid.hasValue()
        action: kubernetes.delete
        with: { kind: PersistentVolumeClaim, namespace: "${params.namespace}", name: "${params.claim}",
                uid: "${steps.create.uid.value()}", within: 4m }
      - { id: discarded, assert: steps.discard.gone.orValue(true), message: "Something still uses ${params.claim}." }
