block: volume-state
title: Find a volume and its claim, and read how full it is
parameters:
  volume: { type: string, description: "NAMESPACE/CLAIM, or the id of its EBS volume or EFS file system" }
steps:
  - id: volumes
    action: kubernetes.list
    with: { kind: PersistentVolume, limit: 5000 }
    keep: { found: 'result.items.filter(v, v.phase == "Bound" && params.volume in [v.claim, v.volumeId.split(":")[0]])' }
  - id: bound
    assert: size(steps.volumes.found) > 0
    message: >-
      ${params.volume} is not a bound volume of ${target.name}. For a node's disk use node-retire. On another instance, take a
      snapshot, modify the volume, and run growpart and resize2fs or xfs_growfs.
  - set: { place: 'steps.volumes.found[0].claim.split("/")' }
  - { id: claim, action: kubernetes.get, with: { kind: PersistentVolumeClaim, namespace: "${vars.place[0]}", name: "${vars.place[1]}" } }
  - set:
      of: >-
        '{namespace="' + vars.place[0] + '",persistentvolumeclaim="' + vars.place[1] + '"}'
  - set:                                  # percent of the bytes or of the inodes, whichever is more
      query: >-
        ("100 * max(label_replace(1 - kubelet_volume_stats_available_bytes# / kubelet_volume_stats_capacity_bytes#,"
        + " 'of', 'bytes', '', '') or kubelet_volume_stats_inodes_used# / (kubelet_volume_stats_inodes# > 0))").replace("#", vars.of)
  - { id: used, action: prometheus.query, with: { query: "${vars.query}" }, on-failure: continue, timeout: 30s }
outputs:
  id: steps.volumes.found[0].volumeId.split(":")[0]
  claim: steps.claim
  query: vars.query
  percent: 'steps.used.found.orValue(false) ? int(steps.used.value.orValue(0.0) + 0.5) : -1'   # -1: not measured
