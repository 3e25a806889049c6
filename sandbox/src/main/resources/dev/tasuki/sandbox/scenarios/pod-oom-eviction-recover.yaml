runbook: pod-oom-eviction-recover
story:
  en: A cache is killed at its memory limit, and its StatefulSet waits for the broken pod.
  ja: キャッシュがメモリ上限で強制終了され、StatefulSet はその Pod を待ち続けています。
watch:
  cache: /apis/apps/v1/namespaces/memory-$ROUND/statefulsets/cache
  pods: /api/v1/namespaces/memory-$ROUND/pods
arrange:
  - apply:
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { namespace: memory-$ROUND, name: cache }
      spec:
        replicas: 2
        selector: { matchLabels: { app: cache } }
        template:
          metadata: { labels: { app: cache }, annotations: { tasuki.dev/crashes: 256Mi } }
          spec: { containers: [{ name: cache, image: "registry.example/cache:1.7", resources: { limits: { memory: 256Mi } } }] }
  - await: vars.pods.items.exists(p, p.status.containerStatuses[0].restartCount > 0)
metrics:
  - { series: 'container_memory_working_set_bytes{namespace="memory-$ROUND",pod="cache-0",container="cache"}', value: "262144000" }
alert:
  name: KubernetesContainerOomKiller
  labels: { namespace: memory-$ROUND, pod: cache-0, container: cache, severity: warning }
finding: [memory limit 256Mi, exit 137, p99 use 250Mi, to 384Mi]
params: { steady: 5s }
kill-at: patch statefulsets
recovered:
  - vars.pods.items.all(p, p.spec.containers[0].resources.limits.memory == "384Mi")
  - size(vars.pods.items) == 2 && vars.pods.items.all(p, p.status.containerStatuses[0].ready)
undo:
  at: patch statefulsets
  restores:
    - vars.cache.spec
