# Failures in real containers, and what the runbooks must make of them. Each has a namespace of its name, $NS.
# $N1 and $N2 are the nodes; $POD_NAME is a pod of api at the last `ready`.
#
# steps       bring it about
#   deploy      applies the workload of defaults.yaml, with all changes so far: kind, name, fields of spec, pod and
#               container, `first` (what its shell does before it serves) and `beside` (one more container)
#   job         the same for the CronJob, from which it starts the Job nightly-1
#   set         changes the ConfigMap settings
#   ready       waits until all has rolled out
#   replace     deletes $POD_NAME
#   shows       waits until the JSON of pods and events matches
#   apply, kubectl, tag, delete-tag, stop-kubelet, fill-disk, fill-memory, relieve
# findings    runs that diagnose, and
# fixes       runs that execute, with every approval given
#   runbook     pod-crashloop-recover unless named; `with` adds to its parameters in defaults.yaml
#   ends        done unless named
#   says, never parts of its approval requests, its changes and its ending
#   stops       how many serving pods the fix may stop; none unless named
# afterwards  steps that put back what is outside the namespace
# alone       it changes a node, so nothing else runs meanwhile
# sample      .ci/run runs it

# A release fails

two-bad-releases:
  sample: true
  steps:
    - deploy: {}
    - ready
    - deploy: { first: "echo FATAL: unknown setting pool.size; exit 1" }
    - shows: '"restartCount":[1-9]'
    - deploy: { first: "echo FATAL: unknown setting pool_size; exit 2" }
    - shows: '"lastState":\{"terminated":\{"exitCode":2'
  findings:
    - { says: [new revision 3, pool_size, "roll back to revision 1, whose pods still serve"] }
    - { runbook: release-rollback, says: [would roll back to 1] }
  fixes: [{ says: ["did not serve: revision 2", are healthy] }]
release-exits:
  steps:
    - deploy: {}
    - ready
    - deploy: { first: "echo FATAL: DATABASE_URL is not set; exit 1" }
    - shows: '"restartCount":[1-9]'
  findings: [{ says: [namespace $NS, container app, exit 1, DATABASE_URL is not set, roll back to revision 1] }]
  fixes: [{ says: [are healthy] }]
release-crashes-later:
  steps:
    - deploy: {}
    - ready
    - deploy: { first: "(sleep 45; echo FATAL: the cache is corrupt; kill -USR1 1) & trap 'exit 3' USR1" }
    - shows: '(?s)("restartCount":[1-9].*){2}'
  findings: [{ says: [exit 3, the cache is corrupt, roll back to revision 1] }]
  fixes: [{ says: [are healthy] }]
init-container:
  steps:
    - deploy: {}
    - ready
    - deploy: { pod: { initContainers: [{ name: migrate, image: "127.0.0.1:5000/app:v1", command: [sh, -c, "echo ERROR: no table orders; exit 4"] }] } }
    - shows: '"restartCount":[1-9]'
  findings: [{ says: [init container migrate, exit 4, no table orders, roll back to revision 1] }]
  fixes: [{ says: [are healthy] }]
native-sidecar:
  steps:
    - deploy: {}
    - ready
    - deploy:
        pod:
          initContainers:
            - { name: proxy, restartPolicy: Always, image: "127.0.0.1:5000/app:v1", command: [sh, -c, "echo FATAL: no upstream; exit 5"],
                readinessProbe: { tcpSocket: { port: 15000 } } }
    - shows: '"restartCount":[1-9]'
  findings: [{ says: [container proxy, exit 5, no upstream, roll back to revision 1] }]
  fixes: [{ says: [are healthy] }]
second-container:
  steps:
    - deploy: {}
    - ready
    # Without a probe the pod is Ready between two crashes, and the Deployment's own rollout then removes a serving pod.
    - deploy: { beside: { name: shipper, readinessProbe: { tcpSocket: { port: 15000 } }, image: "127.0.0.1:5000/app:v1", command: [sh, -c, "echo FATAL: no log sink; exit 6"] } }
    - shows: '"restartCount":[1-9]'
  findings: [{ says: [container shipper, exit 6, no log sink, roll back to revision 1] }]
  fixes: [{ says: [are healthy] }]
stateful-set:
  steps:
    - deploy: { kind: StatefulSet }
    - ready
    - deploy: { first: "echo FATAL: unknown flag; exit 1" }
    - shows: '"restartCount":[1-9]'
  findings: [{ with: { workload: StatefulSet/api }, says: [unknown flag, roll back to revision 1] }]
  fixes: [{ with: { workload: StatefulSet/api }, says: [are healthy] }]
daemon-set:
  steps:
    - deploy: { kind: DaemonSet }
    - ready
    - deploy: { first: "echo FATAL: unknown flag; exit 1" }
    - shows: '"restartCount":[1-9]'
  findings: [{ with: { workload: DaemonSet/api }, says: [unknown flag, roll back to revision 1], never: [fails only on] }]
  fixes: [{ with: { workload: DaemonSet/api }, says: [are healthy] }]
exec-format:
  steps:
    - apply: { apiVersion: v1, kind: ConfigMap, metadata: { name: program }, binaryData: { serve: f0VMRgIBAQAAAAAAAAAAAAIAtwA= } }
    - deploy: {}
    - ready
    - deploy: { pod: { volumes: [{ name: data, configMap: { name: program, defaultMode: 493 } }] }, container: { command: [/data/serve] } }
    - shows: '"restartCount":[1-9]'
  findings: [{ says: [exec format error, roll back to revision 1] }]
release-on-another-node:
  steps:
    - deploy:
        spec: { replicas: 1 }
        pod: { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: api } } }] } } }
    - ready
    - deploy: { first: "echo FATAL: unknown setting; exit 1" }
    - shows: '"restartCount":[1-9]'
  findings: [{ says: [unknown setting, roll back to revision 1], never: [fails only on] }]
  fixes: [{ says: [are healthy] }]
alerted-pod-is-gone:
  steps:
    - deploy: { spec: { replicas: 1 } }
    - ready
    - set: { POOL: ten }
    - replace
    - shows: '"restartCount":[1-9]'
  findings: [{ with: { workload: Pod/$POD_NAME }, ends: handed-over, says: [Deployment/api, POOL must be a number] }]
missing-configmap:
  sample: true
  steps:
    - deploy: {}
    - ready
    - deploy: { container: { envFrom: [{ configMapRef: { name: settings-v2 } }] } }
    - shows: '"message":"configmap \\"settings-v2\\" not found'   # a busy kubelet first says that its cache is not ready
  findings: [{ says: ['configmap "settings-v2" not found', roll back to revision 1], never: [exit 0] }]
  fixes: [{ says: [are healthy], never: [exit 0] }]
missing-secret:
  steps:
    - deploy: {}
    - ready
    - deploy: { pod: { volumes: [{ name: data, secret: { secretName: tls } }] } }
    - shows: 'secret \\"tls\\" not found'
  findings: [{ says: [Secret/tls, roll back to revision 1], never: [exit 0] }]
  fixes: [{ says: [are healthy] }]
missing-command:
  steps:
    - deploy: {}
    - ready
    - deploy: { container: { command: [/bin/serve] } }
    - shows: StartError
  findings: [{ says: [/bin/serve, no such file, roll back to revision 1] }]
  fixes: [{ says: [are healthy] }]
readiness-probe:
  steps:
    - deploy: {}
    - ready
    - deploy: { container: { readinessProbe: { httpGet: { path: /ready, port: 8080 }, periodSeconds: 3, timeoutSeconds: 9 } } }
    - shows: 'statuscode: 404[^}]*\}[^}]*"count":([4-9]|\d\d)'
  findings: [{ says: [readiness probe, "statuscode: 404", roll back to revision 1], never: [exit 0] }]
  fixes: [{ says: [are healthy] }]
liveness-probe:
  steps:
    - deploy: { container: { livenessProbe: { httpGet: { path: /, port: 8080 }, periodSeconds: 3, timeoutSeconds: 9 } } }
    - ready
    - deploy: { first: "echo warming up for 90 s; sleep 90" }
    - shows: '"restartCount":[1-9]'
  findings: [{ says: [liveness probe kills, roll back to revision 1] }]
  fixes: [{ says: [are healthy] }]

# No release is the cause

bad-configmap-one-pod-replaced:           # without a readiness probe, a pod is Ready until it fails
  sample: true
  steps:
    - deploy: { spec: { replicas: 3, minReadySeconds: 2 }, container: { readinessProbe: null }, first: "[ $POOL != ten ] || sleep 8" }
    - ready
    - set: { POOL: ten }
    - replace
    - shows: '"restartCount":[1-9]'
  findings: [{ ends: handed-over, says: [ConfigMap/settings, data.POOL, POOL must be a number, still serve (2)], never: [would restart] }]
  fixes: [{ ends: handed-over, says: [replacing them would take them down too], never: ["asks:"] }]
configmap-edited-then-restarted:
  steps:
    - deploy: { spec: { minReadySeconds: 2 } }
    - ready
    - set: { POOL: ten }
    - kubectl: [rollout, restart, deployment/api]
    - shows: '"restartCount":[1-9]'
  findings: [{ ends: handed-over, says: [ConfigMap/settings, POOL must be a number], never: [would roll back] }]
  fixes: [{ with: { setting: settings/POOL, value: "10" }, says: [are healthy] }]
stale-lock:
  steps:
    - deploy: { first: "mkdir /data/lock || { echo FATAL: the lock is held; exit 1; }" }
    - ready
    - kubectl: [exec, $POD_NAME, --, sh, -c, "(sleep 1; kill 1) >/dev/null 2>&1 &"]
    - shows: '"lastState":\{"terminated":\{"exitCode":1'
  findings: [{ says: [the lock is held, would restart], never: [would roll back] }]
  fixes: [{ says: [only its failing pods, are healthy] }]
dependency-down:
  steps:
    - apply: { apiVersion: v1, kind: Service, metadata: { name: db }, spec: { selector: { app: db }, ports: [{ port: 8080 }] } }
    - deploy: { name: db, spec: { replicas: 0 } }
    - deploy: { spec: { replicas: 1 }, first: "timeout 5 wget -qO- http://db:8080/ || { echo FATAL: cannot connect to db:8080: connection refused; exit 1; }" }
    - shows: '"restartCount":[1-9]'
  findings: [{ ends: handed-over, says: [Deployment/db is scaled to 0], never: [would restart] }]
liveness-without-release:
  steps:
    - deploy:
        container: { livenessProbe: { httpGet: { path: /, port: 8080 }, periodSeconds: 3, timeoutSeconds: 9 } }
        first: "[ ! -e /data/stuck ] || sleep 999"
    - ready
    - kubectl: [exec, $POD_NAME, --, mv, /tmp/index.html, /data/stuck]
    - shows: '"restartCount":[2-9]'
  findings: [{ ends: handed-over, says: [liveness probe kills], never: [would roll back] }]

# Memory and evictions

memory-after-release:
  steps:
    - deploy: {}
    - ready
    - deploy: { first: "exec dd if=/dev/zero of=/dev/null bs=60M count=1" }
    - shows: '"lastState":\{"terminated":\{[^}]*OOMKilled'
  findings: [{ ends: handed-over, says: [memory limit 32Mi, release-rollback] }]
  fixes: [{ runbook: release-rollback, says: [are healthy on release 1] }]
memory-grows:
  steps:
    - deploy: { spec: { replicas: 1 }, first: "sleep 5; dd if=/dev/zero of=/dev/null bs=36M count=1 || exit 137" }
    - shows: '"lastState":\{"terminated":\{[^}]*OOMKilled'
  findings:
    - { ends: handed-over, says: [memory limit 32Mi, "next: workload-diagnose"] }
    - { runbook: pod-oom-eviction-recover, says: [memory limit 32Mi, to 48Mi] }
  fixes: [{ runbook: pod-oom-eviction-recover, says: [are healthy with 48Mi] }]
memory-of-a-child:                        # a kubelet does not resize a container that does not run
  steps:
    - deploy: { spec: { replicas: 1 }, first: "dd if=/dev/zero of=/dev/null bs=36M count=1 || { sleep 1; exit 1; }" }
    - shows: '"lastState":\{"terminated":\{[^}]*OOMKilled'
  findings: [{ runbook: pod-oom-eviction-recover, says: [memory limit 32Mi] }]
  fixes: [{ runbook: pod-oom-eviction-recover, with: { inPlace: true }, ends: held, says: [is not running, without inPlace], never: ["changed:"] }]
memory-of-a-worker:                       # its parent lives on, until the probe kills it
  steps:
    - deploy:
        spec: { replicas: 1 }
        container: { livenessProbe: { httpGet: { path: /, port: 8080 }, periodSeconds: 3, timeoutSeconds: 9 } }
        first: "(sleep 5; dd if=/dev/zero of=/dev/null bs=60M count=1 || rm /tmp/index.html) &"
    - shows: '"restartCount":[1-9]'
  findings: [{ ends: handed-over, says: [memory limit 32Mi] }]
evicted-for-its-own-limit:
  steps:
    - deploy: { spec: { replicas: 1 }, container: { resources: { limits: { ephemeral-storage: 2Mi } } }, first: "dd if=/dev/zero of=/tmp/spool bs=1M count=5" }
    - shows: Evicted
  findings: [{ runbook: pod-oom-eviction-recover, ends: handed-over, says: [storage limit of their own, 2Mi], never: [pressure] }]
  fixes: [{ runbook: pod-oom-eviction-recover, ends: handed-over, stops: 1, never: [are healthy, "asks:"] }]   # the kubelet stops it

# Images

tag-never-pushed:
  steps: [{ deploy: {} }, ready, { deploy: { container: { image: "127.0.0.1:5000/app:v9" } } }, { shows: ImagePullBackOff }]
  findings: [{ runbook: image-pull-recover, ends: handed-over, says: ["app:v9", not found, "next: workload-diagnose"] }]
  fixes: [{ runbook: release-rollback, says: [are healthy on release 1] }]
tag-deleted:
  steps:
    - tag: "app:old"
    - deploy: { container: { image: "127.0.0.1:5000/app:old", imagePullPolicy: Always } }
    - ready
    - delete-tag: "app:old"
    - replace
    - shows: ImagePullBackOff
  findings: [{ runbook: image-pull-recover, says: [not found, "app:old@sha256:"] }]
  fixes: [{ runbook: image-pull-recover }]
pull-denied:
  steps: [{ deploy: { spec: { replicas: 1 }, container: { image: "127.0.0.1:5000/private/app:v1" } } }, { shows: ImagePullBackOff }]
  findings: [{ runbook: image-pull-recover, ends: handed-over, says: [denies access, imagePullSecrets], never: [push the image] }]
pull-throttled:
  steps: [{ deploy: { spec: { replicas: 1 }, container: { image: "127.0.0.1:5000/busy/app:v1" } } }, { shows: ImagePullBackOff }]
  findings: [{ runbook: image-pull-recover, ends: handed-over, says: ["429", limits the rate], never: [push the image] }]
pull-refused:
  steps: [{ deploy: { spec: { replicas: 1 }, container: { image: "127.0.0.1:5001/app:v1" } } }, { shows: ImagePullBackOff }]
  findings: [{ runbook: image-pull-recover, ends: handed-over, says: [cannot reach the registry, connection refused], never: [push the image] }]

# Pods that wait

pending-cpu:
  steps: [{ deploy: { container: { resources: { requests: { cpu: "900" } } } } }, { shows: Insufficient cpu }]
  findings: [{ runbook: pod-pending-resolve, ends: handed-over, says: [more than any node has, Insufficient cpu] }]
pending-selector:
  steps: [{ deploy: { pod: { nodeSelector: { disk: fast } } } }, { shows: FailedScheduling }]
  findings: [{ runbook: pod-pending-resolve, ends: handed-over, says: [No node matches, fast] }]
pending-quota:
  steps:
    - deploy: {}
    - ready
    - apply: { apiVersion: v1, kind: ResourceQuota, metadata: { name: few }, spec: { hard: { pods: "2" } } }
    - kubectl: [wait, resourcequota/few, "--for=jsonpath={.status.used.pods}=2", --timeout=4m]
    - deploy: { spec: { replicas: 3 } }
    - shows: exceeded quota
  findings: [{ runbook: pod-pending-resolve, says: [ResourceQuota/few, would raise pods 2 → 4] }]
  fixes: [{ runbook: pod-pending-resolve }]
webhook-fails-while-ready:
  steps:
    - apply: { apiVersion: v1, kind: Service, metadata: { name: check }, spec: { selector: { app: check }, ports: [{ port: 443, targetPort: 8080 }] } }
    - deploy: { name: check, spec: { replicas: 1 } }
    - deploy: { spec: { replicas: 1 } }
    - ready
    - apply:
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingWebhookConfiguration
        metadata: { name: $NS }
        webhooks:
          - { name: check.example.com, sideEffects: None, admissionReviewVersions: [v1], timeoutSeconds: 2,
              clientConfig: { service: { namespace: $NS, name: check } },
              namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: $NS } }, objectSelector: { matchLabels: { app: api } },
              rules: [{ apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE] }] }
    - deploy: { spec: { replicas: 2 } }
    - shows: failed calling webhook
  findings: [{ runbook: admission-webhook-bypass, says: [check.example.com refuses requests, check; 1 Ready pod] }]
  fixes: [{ runbook: admission-webhook-bypass, ends: unverified, says: [Restart $NS/check] }]
  afterwards: [{ kubectl: [delete, validatingwebhookconfiguration/$NS] }]

# Volumes

storage-class-missing:
  steps:
    - apply: { apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: data }, spec: { storageClassName: fast, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }
    - deploy: { spec: { replicas: 1 }, pod: { volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }] } }
    - shows: FailedScheduling.*ProvisioningFailed|ProvisioningFailed.*FailedScheduling
  findings:
    - { runbook: pod-pending-resolve, ends: handed-over, says: [StorageClass fast does not exist] }
    - { runbook: pvc-bind-and-mount-recover, ends: handed-over, says: ['"fast" not found'] }
volume-on-another-node:
  steps:
    - apply:
        apiVersion: v1
        kind: PersistentVolume
        metadata: { name: $NS }
        spec: { capacity: { storage: 1Gi }, accessModes: [ReadWriteOnce], hostPath: { path: /tmp }, claimRef: { namespace: $NS, name: data },
                nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [$N1] }] }] } } }
    - apply: { apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: data }, spec: { volumeName: $NS, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }
    - deploy: { spec: { replicas: 1 }, pod: { volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }] } }
    - ready
    - deploy: { pod: { nodeSelector: { kubernetes.io/hostname: $N2 } } }
    - shows: PersistentVolume's node affinity
  findings: [{ says: [is tied to nodes, roll back to revision 1] }]
  fixes: [{ says: [are healthy] }]
  afterwards: [{ kubectl: [delete, persistentvolume/$NS, --wait=false] }]
volume-not-mounted:
  steps:
    - deploy: {}
    - ready
    - deploy: { pod: { volumes: [{ name: data, hostPath: { path: /absent, type: Directory } }] } }
    - shows: 'hostPath type check[^}]*\}[^}]*"count":[7-9]'
  findings: [{ says: [cannot mount a volume, /absent, roll back to revision 1] }]
  fixes: [{ says: [are healthy] }]

# Jobs

job-fails:
  steps:
    - set: { POOL: "0" }
    - job: { first: "[ $POOL != 0 ] || { echo ERROR: the ledger is locked; exit 3; }" }
    - shows: BackoffLimitExceeded
    - set: { POOL: "10" }
  findings: [{ runbook: batch-rerun, says: [exit 3, the ledger is locked] }]
  fixes: [{ runbook: batch-rerun, says: [nightly-1-rerun has succeeded] }]
job-hangs:
  steps:
    - set: { POOL: "0" }
    - job: { first: "[ $POOL != 0 ] || { echo waiting for a lock; sleep 999; }" }
    - shows: '"phase":"Running"'
    - set: { POOL: "10" }
  findings: [{ runbook: batch-rerun, ends: handed-over, says: [still runs, waiting for a lock, deleteRunning=true] }]
  fixes: [{ runbook: batch-rerun, with: { deleteRunning: true }, says: [is DELETED, nightly-1-rerun has succeeded] }]
job-out-of-memory:
  steps: [{ job: { first: "echo sorting; exec dd if=/dev/zero of=/dev/null bs=100M count=1" } }, { shows: BackoffLimitExceeded }]
  findings: [{ runbook: batch-rerun, ends: handed-over, says: [OOMKilled, memory limit 32Mi], never: [once more] }]
  fixes: [{ runbook: batch-rerun, ends: failed, says: [failed too] }]
job-deadline:
  steps: [{ job: { spec: { activeDeadlineSeconds: 15 }, first: "echo waiting for a lock; sleep 999" } }, { shows: DeadlineExceeded }]
  findings: [{ runbook: batch-rerun, says: [deadline of 15s] }]
job-restarts-on-failure:
  steps:
    - job: { spec: { backoffLimit: 1 }, pod: { restartPolicy: OnFailure }, first: "echo ERROR: connection to db refused; exit 3" }
    - shows: BackoffLimitExceeded
  findings: [{ runbook: batch-rerun, ends: handed-over, says: [BackoffLimitExceeded, Its pods are gone], never: [once more] }]
