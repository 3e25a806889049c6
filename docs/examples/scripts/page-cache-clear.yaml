runbook: page-cache-clear
title: Clear the page cache of each pod without a restart
category: pod
owner: "@platform-sre"
target: cluster
lock: store-web
steps:
  - { id: web, action: kubernetes.list, with: { kind: Pod, namespace: store, selector: app=web } }
  - id: pods
    gate: Clear the page cache, one pod at a time?
    foreach: { in: 'steps.web.items.filter(p, p.phase == "Running").map(p, p.name)', as: pod }
    steps:
      - id: clear
        action: script.run
        with:
          runner: store-pods
          pod: ${pod}
          # CACHE_DIR is one of the container's own variables.
          script: find "${CACHE_DIR:?}" -name '*.html' -exec rm {} +
        undo: { none: The cache fills again. }
      - id: ready
        action: kubernetes.get
        with: { kind: Pod, namespace: store, name: "${pod}" }
        until: result.ready
        within: 2m
