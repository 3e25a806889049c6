block: velero-backup
title: Back up the whole cluster with Velero after approval, and wait for it
summary: The backup goes to Velero's default location, has snapshots of volumes where Velero can take them, and expires after 14 days.
parameters:
  namespace: { type: name, description: Where Velero runs }
steps:
  - set: { name: '"tasuki-" + string(int(run.started))' }
  - id: take
    title: Request the backup
    gate: Have Velero back up all of ${target.name} as ${vars.name}? It runs the backup hooks of the pods, and is kept for 14 days.
    action: kubernetes.apply
    with: { apiVersion: velero.io/v1, kind: Backup, namespace: "${params.namespace}", name: "${vars.name}",
            manifest: { spec: { includedNamespaces: ["*"], includeClusterResources: true, ttl: 336h0m0s } } }
    undo: { none: The backup expires by itself. }
  - id: taken
    title: The backup is complete
    action: kubernetes.get
    with: { apiVersion: velero.io/v1, kind: Backup, namespace: "${params.namespace}", name: "${vars.name}" }
    keep: { phase: 'string(result.?status.?phase.orValue(""))' }
    until: result.phase == "Completed"
    status: the backup is ${listed(result.phase, "not started by Velero yet")}
    give-up:
      when: result.phase in ["Failed", "PartiallyFailed", "FailedValidation"]
      message: The backup is ${result.phase}. Read "velero backup logs ${vars.name}", fix the cause, delete that backup with velero, and retry.
    retry-from: take
    within: 4h
outputs:
  name: vars.name
