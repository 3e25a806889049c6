runbook: exports-compress
title: Compress one month's exports on a volume
category: storage
owner: "@platform-sre"
target: cluster
lock: exports
parameters:
  month: { type: string, pattern: "[0-9]{4}-[0-9]{2}", description: "The month, such as 2026-11" }
steps:
  - { id: claim, action: kubernetes.get, with: { kind: PersistentVolumeClaim, namespace: store, name: data } }
  - assert: steps.claim.phase == "Bound"
    message: The claim store/data has no volume.
  - id: compress
    gate: Compress the exports of ${params.month}?
    action: script.run
    with:
      runner: store-data
      env: { MONTH: "${params.month}" }
      script: gzip /data/exports/"$MONTH"-*.csv && gzip -t /data/exports/"$MONTH"-*.csv.gz
    undo:
      - action: script.run
        with:
          runner: store-data
          env: { MONTH: "${params.month}" }
          script: find /data/exports -name "$MONTH-*.csv.gz" -exec gunzip {} +
