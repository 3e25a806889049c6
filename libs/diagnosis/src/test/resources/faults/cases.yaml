# Each case is recorded twice, by RecordFaultsIT of the module activities-tests: after `alike`, when it is healthy and looks like
# the fault, and after `fault`, once the snapshot has `shows` and `after` seconds have passed. `of` is Deployment/db, or
# Service/web with `web: true`. `causes` has kind, object and fix of each; `says` are parts of the finding.
# Steps: db, web (patches of the container), pod (of db's pod), patch with `with`, apply, kubectl, replace, ready.
# A case with `undo` changes the cluster outside its namespace, and is recorded alone.

- name: release-crashes
  alike: [{ db: { image: "127.0.0.1:5000/app:v2" } }]
  fault: [{ db: { readinessProbe: { tcpSocket: { port: 5432 } }, env: [{ name: POOL, value: "0" }] } }]
  shows: CrashLoopBackOff
  causes: [release Deployment/db roll-back]
  says: [container db, exit 1, the pool has no connections, roll back to revision 2]
- name: two-bad-releases
  fault:
    - db: { readinessProbe: { tcpSocket: { port: 5432 } }, env: [{ name: POOL, value: "0" }] }
    - db: { image: "127.0.0.1:5000/app:v3" }
  shows: '"restartCount":[1-9],"image":"127.0.0.1:5000/app:v3"'
  causes: [release Deployment/db roll-back]
  says: [new revision 3, "roll back to revision 1, whose pods still serve"]
- name: crash-without-release
  fault: [{ apply: { apiVersion: v1, kind: Pod, metadata: { name: single }, spec: { containers: [{ name: main, image: "127.0.0.1:5000/app:v1", command: [sh, -c, "echo FATAL stale lock; exit 3"] }] } } }]
  of: Pod/single
  shows: CrashLoopBackOff
  causes: [crash Pod/single manual]
  says: [exit 3, stale lock, "Ruled out: node", no memory kill, no probe killed it]
- name: configmap-edited
  alike: [{ kubectl: [scale, deploy/db, --replicas=2] }, ready, { patch: configmap/settings, with: { data: { POOL: "6" } } }]
  fault: [{ patch: configmap/settings, with: { data: { POOL: "0" } } }, { kubectl: [scale, deploy/db, --replicas=3] }]
  shows: CrashLoopBackOff
  causes: [config-changed ConfigMap/settings set-field]
  says: [data.POOL, still serve (2), 'back to "5"']
- name: configmap-deleted
  fault: [{ kubectl: [delete, configmap/settings] }, { replace: db }]
  shows: CreateContainerConfigError
  causes: [config-missing ConfigMap/settings manual]
  says: [configmap "settings" not found]
- name: secret-not-there
  fault: [{ pod: { volumes: [{ name: tls, secret: { secretName: tls } }] }, db: { volumeMounts: [{ name: tls, mountPath: /tls }] } }]
  shows: FailedMount.*not found|not found.*FailedMount
  causes: [config-missing Secret/tls roll-back]
- name: volume-not-mounted
  fault: [{ pod: { volumes: [{ name: data, hostPath: { path: /absent, type: Directory } }] }, db: { volumeMounts: [{ name: data, mountPath: /data }] } }]
  shows: hostPath type check
  after: 20
  causes: [mount Deployment/db roll-back]
- name: command-missing
  fault: [{ db: { command: [/bin/serve] } }]
  shows: StartError
  causes: [command Deployment/db roll-back]
  says: [/bin/serve, no such file]
- name: port-in-use
  fault:
    - pod: { containers: [{ name: proxy, image: "127.0.0.1:5000/app:v1", command: [sh, -c, sleep 2; httpd -f -p 5432] }] }
  shows: already in use.*CrashLoopBackOff|CrashLoopBackOff.*already in use
  causes: [port-conflict Deployment/db roll-back]
  says: [container proxy]
- name: init-hangs
  alike: [{ pod: { initContainers: [{ name: wait, image: "127.0.0.1:5000/app:v1", command: [echo, ERROR not yet] }] } }]
  fault: [{ pod: { initContainers: [{ name: wait, command: [sleep, "9999"] }] } }]
  shows: '"name":"wait"[^}]*"state":\{"running'
  after: 31
  causes: [init-hangs Deployment/db roll-back]
- name: readiness-probe
  alike: [{ db: { readinessProbe: { httpGet: { path: /, port: 5432 }, periodSeconds: 3, timeoutSeconds: 9 } } }]
  fault: [{ db: { readinessProbe: { httpGet: { path: /ready } } } }]
  shows: "statuscode: 404"
  causes: [readiness-probe Deployment/db roll-back]
  says: ["statuscode: 404", / → /ready]
- name: liveness-probe
  alike: [{ db: { livenessProbe: { httpGet: { path: /, port: 5432 }, periodSeconds: 3, timeoutSeconds: 9 } } }]
  fault: [{ db: { livenessProbe: { httpGet: { path: /alive } } } }]
  shows: '"restartCount":2'
  causes: [liveness-probe Deployment/db roll-back]
- name: memory-limit
  alike: [{ db: { resources: { limits: { memory: 24Mi } } } }]
  fault: [{ db: { command: [dd, if=/dev/zero, of=/dev/null, bs=60M, count=1] } }]
  shows: OOMKilled
  causes: [memory-limit Deployment/db raise-memory]
  says: [memory limit 24Mi, to 36Mi]
- name: limit-range
  alike: [{ db: { command: [sh, -c, dd if=/dev/zero of=/dev/null bs=40M count=1 && exec sleep 9999] } }, ready, { apply: { apiVersion: v1, kind: LimitRange, metadata: { name: small }, spec: { limits: [{ type: Container, default: { memory: 24Mi } }] } } }]
  fault: [{ replace: db }]
  shows: OOMKilled
  causes: [memory-injected LimitRange/small raise-memory]
- name: evicted-for-own-limit
  alike: [{ db: { resources: { limits: { ephemeral-storage: 2Mi } } } }]
  fault: [{ kubectl: [exec, deploy/db, --, dd, if=/dev/zero, of=/tmp/big, bs=1M, count=5] }]
  shows: Evicted
  causes: [evicted-own-limit Deployment/db manual]
  says: [2Mi]
- { name: image-missing, fault: [{ db: { image: "127.0.0.1:5000/app:v401" } }], shows: ImagePullBackOff, causes: [image-missing Deployment/db roll-back] }
- { name: image-denied, fault: [{ db: { image: "127.0.0.1:5000/private/app:v1" } }], shows: ImagePullBackOff, causes: [image-denied Deployment/db roll-back] }
- { name: image-throttled, fault: [{ db: { image: "127.0.0.1:5000/busy/app:v1" } }], shows: ImagePullBackOff, causes: [image-throttled Deployment/db roll-back] }
- { name: image-unreachable, fault: [{ db: { image: "127.0.0.1:5001/app:v1" } }], shows: ImagePullBackOff, causes: [image-unreachable Deployment/db roll-back] }
- name: quota
  alike: [{ apply: { apiVersion: v1, kind: ResourceQuota, metadata: { name: few }, spec: { hard: { pods: "1" } } } }]
  fault: [{ kubectl: [scale, deploy/db, --replicas=2] }]
  shows: exceeded quota.*ReplicaFailure
  causes: [quota ResourceQuota/few raise-quota]
- name: pod-security
  alike: [{ kubectl: [label, namespace, $NS, pod-security.kubernetes.io/enforce=restricted] }]
  fault: [{ replace: db }]
  shows: violates PodSecurity
  causes: [pod-security Namespace/$NS set-field]
- name: service-account-missing
  fault: [{ pod: { serviceAccountName: absent } }]
  shows: ReplicaFailure
  causes: [creation-refused Deployment/db roll-back]
  says: [serviceaccount "absent" not found]
- name: api-forbidden
  alike:
    - apply: { apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: { name: reader }, rules: [{ apiGroups: [""], resources: [configmaps], verbs: [list] }] }
    - kubectl: [create, rolebinding, reader, --role=reader, "--serviceaccount=$NS:default"]
    - pod:
        automountServiceAccountToken: true
        initContainers:
          - name: load
            image: 127.0.0.1:5000/app:v1
            command: [sh, -c, 'wget -qO /dev/null --no-check-certificate --header "Authorization: Bearer $(cat /var/run/secrets/kubernetes.io/serviceaccount/token)" https://$KUBERNETES_SERVICE_HOST/api/v1/namespaces/$NS/configmaps']
  fault: [{ patch: role/reader, with: { rules: [{ apiGroups: [""], resources: [pods], verbs: [list] }] } }, { replace: db }]
  shows: CrashLoopBackOff.*403 Forbidden|403 Forbidden.*CrashLoopBackOff
  causes: [api-forbidden Role/reader set-field]
- name: request-too-large
  fault: [{ db: { resources: { requests: { cpu: "900" } } } }]
  shows: Insufficient cpu
  causes: [request-too-large Deployment/db roll-back]
- name: node-selector
  alike: [{ pod: { nodeSelector: { kubernetes.io/os: linux } } }]
  fault: [{ pod: { nodeSelector: { disk: fast } } }]
  shows: Unschedulable
  causes: [node-selector Deployment/db roll-back]
- name: scheduler-missing
  fault: [{ pod: { schedulerName: absent } }]
  shows: absent
  after: 32
  causes: [unschedulable Deployment/db roll-back]
- name: anti-affinity
  alike: [{ pod: { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: db } } }] } } } }]
  fault: [{ kubectl: [scale, deploy/db, --replicas=3] }]
  shows: anti-affinity rules
  causes: [pod-affinity Deployment/db set-field]
- name: host-port
  alike: [{ db: { ports: [{ containerPort: 5432, hostPort: 15432 }] } }]
  fault: [{ kubectl: [scale, deploy/db, --replicas=3] }]
  shows: free ports
  causes: [host-port Deployment/db set-field]
- name: claim-missing
  fault: [{ pod: { volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }] } }]
  shows: Unschedulable
  causes: [claim-missing Deployment/db roll-back]
- name: storage-class-missing
  alike: [{ apply: { apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: data }, spec: { storageClassName: absent, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } } }]
  fault: [{ pod: { volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }] } }]
  shows: Unschedulable
  causes: [claim-unbound PersistentVolumeClaim/data roll-back]
  says: [StorageClass absent does not exist]
- name: rollout-paused
  alike: [{ kubectl: [rollout, pause, deploy/db] }]
  fault: [{ db: { image: "127.0.0.1:5000/app:v2" } }]
  shows: app:v2
  after: 4
  causes: [rollout-paused Deployment/db set-field]
- name: strategy-stops-all
  alike: [{ patch: deploy/db, with: { spec: { strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 100% } } } } }]
  fault: [{ db: { image: "127.0.0.1:5000/app:v9" } }]
  shows: ImagePullBackOff
  causes: [image-missing Deployment/db roll-back, rollout-strategy Deployment/db set-field]
- name: autoscaler-without-request
  fault: [{ kubectl: [autoscale, deploy/db, --max=3, --cpu-percent=60] }, { db: { resources: { requests: { cpu: null } } } }, ready]
  shows: HorizontalPodAutoscaler
  causes: [autoscaler HorizontalPodAutoscaler/db roll-back]
  says: [has no cpu request]
- name: finalizer
  of: ""
  alike: [{ apply: { apiVersion: v1, kind: ConfigMap, metadata: { name: old, finalizers: [example.com/archive] } } }]
  fault: [{ kubectl: [delete, configmap/old, --wait=false] }]
  shows: deletionTimestamp
  after: 4
  causes: [finalizer ConfigMap/old manual]
  undo: [{ patch: configmap/old, with: { metadata: { finalizers: null } } }]
- name: ingress
  of: Ingress/shop
  alike: [{ kubectl: [create, ingress, shop, "--rule=/orders=db:5432"] }]
  fault: [{ patch: ingress/shop, with: { spec: { rules: [{ http: { paths: [{ path: /orders, pathType: Exact, backend: { service: { name: db, port: { number: 80 } } } }] } }] } } }]
  shows: '"number":80'
  causes: [ingress Ingress/shop set-field]
- name: job-out-of-memory
  of: Job/sort
  fault: [{ apply: { apiVersion: batch/v1, kind: Job, metadata: { name: sort }, spec: { backoffLimit: 0, template: { spec: { restartPolicy: Never, containers: [{ name: sort, image: "127.0.0.1:5000/app:v1", command: [dd, if=/dev/zero, of=/dev/null, bs=60M, count=1], resources: { limits: { memory: 24Mi } } }] } } } } }]
  shows: BackoffLimitExceeded
  causes: [memory-limit Job/sort manual]
  says: [OOMKilled]
- name: job-deadline
  of: Job/slow
  fault: [{ apply: { apiVersion: batch/v1, kind: Job, metadata: { name: slow }, spec: { activeDeadlineSeconds: 5, template: { spec: { restartPolicy: Never, terminationGracePeriodSeconds: 1, containers: [{ name: slow, image: "127.0.0.1:5000/app:v1", command: [sleep, "99"] }] } } } } }]
  shows: '"type":"Failed"'
  after: 5
  causes: [job-deadline Job/slow manual]
  says: [deadline of 5s, Its pods are gone]
- name: job-sidecar
  of: Job/ship
  fault: [{ apply: { apiVersion: batch/v1, kind: Job, metadata: { name: ship }, spec: { template: { spec: { restartPolicy: Never, terminationGracePeriodSeconds: 1, containers: [{ name: work, image: "127.0.0.1:5000/app:v1", command: ["true"] }, { name: agent, image: "127.0.0.1:5000/app:v1", command: [sleep, "999"] }] } } } } }]
  shows: '"reason":"Completed"'
  after: 3
  causes: [job-sidecar Job/ship manual]

- name: service-selector
  web: true
  alike: [{ patch: service/db, with: { spec: { selector: { tier: all } } } }]
  fault: [{ patch: service/db, with: { spec: { selector: { app: database } } } }]
  causes: [service-selector Service/db set-field]
  says: ['back to {"app":"db"}', Deployment/web logs]
- name: selects-other-pods
  web: true
  fault: [{ patch: service/db, with: { spec: { selector: { app: null, tier: all } } } }]
  causes: [service-selector Service/db set-field]
  says: [pods of Deployment/web]
- name: target-port
  web: true
  alike: [{ patch: service/db, with: { spec: { ports: [{ name: sql, port: 5432 }, { name: metrics, port: 9187 }] } } }]
  fault: [{ patch: service/db, with: { spec: { ports: [{ port: 5432, targetPort: 5433 }] } } }]
  causes: [service-target-port Service/db set-field]
- { name: scaled-to-zero, web: true, fault: [{ kubectl: [scale, deploy/db, --replicas=0] }], causes: [scaled-to-zero Deployment/db set-field] }
- { name: service-deleted, web: true, fault: [{ kubectl: [delete, service/db] }], shows: bad address, causes: [service-missing Service/db manual] }
- name: local-traffic
  web: true
  alike: [{ pod: { nodeName: n1 } }, { patch: deploy/web, with: { spec: { template: { spec: { nodeName: n1 } } } } }, ready, { patch: service/db, with: { spec: { internalTrafficPolicy: Local } } }]
  fault: [{ patch: deploy/web, with: { spec: { template: { spec: { nodeName: n2 } } } } }, ready]
  causes: [service-traffic-policy Service/db set-field]
- name: wrong-host
  web: true
  alike: [{ web: { env: [{ name: DB_HOST, value: db.$NS.svc.cluster.local }] } }]
  fault: [{ web: { env: [{ name: DB_HOST, value: database }] } }, ready]
  causes: [wrong-address Deployment/web roll-back]
  says: [DB_HOST, Service/database does not exist]
- name: wrong-port-after-unrelated-release
  web: true
  alike: [{ web: { image: "127.0.0.1:5000/app:v2" } }]
  fault: [{ patch: configmap/web, with: { data: { DB_PORT: "5423" } } }, { replace: web }, ready]
  causes: [wrong-address ConfigMap/web set-field]
  says: [DB_PORT of ConfigMap/web]
- name: key-removed
  web: true
  fault: [{ patch: configmap/web, with: { data: { DB_PORT: null } } }, { replace: web }, ready]
  causes: [wrong-address ConfigMap/web set-field]
  says: [DB_PORT is missing]
- name: dns-policy
  web: true
  fault: [{ patch: deploy/web, with: { spec: { template: { spec: { dnsPolicy: Default } } } } }, ready]
  causes: [dns-policy Deployment/web roll-back]
- name: network-policy
  web: true
  alike: [{ apply: { apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: db }, spec: { podSelector: { matchLabels: { app: db } }, ingress: [{ from: [{ podSelector: { matchLabels: { app: web } } }], ports: [{ port: 5432 }] }] } } }]
  fault: [{ patch: networkpolicy/db, with: { spec: { ingress: [{ ports: [{ port: 80 }] }] } } }]
  shows: NetworkPolicy
  causes: [network-policy NetworkPolicy/db set-field]
- name: secret-wrong
  web: true
  fault: [{ patch: secret/login, with: { stringData: { password: second } } }, { replace: web }, ready]
  shows: 401 Unauthorized
  causes: [credentials Secret/login manual]
- name: secret-stale
  web: true
  fault:
    - patch: secret/login
      with: { stringData: { password: second } }
    - db: { command: [sh, -c, "mkdir /tmp/orders; echo ok > /tmp/orders/index.html; echo /orders:web:second > /tmp/conf; exec httpd -f -p 5432 -c /tmp/conf -h /tmp"] }
    - ready
  shows: 401 Unauthorized
  causes: [config-stale Secret/login restart]
- name: two-faults
  web: true
  fault: [{ patch: service/db, with: { spec: { selector: { app: database } } } }, { web: { image: "127.0.0.1:5000/app:v9" } }]
  shows: ERROR db.*ImagePullBackOff|ImagePullBackOff.*ERROR db
  causes: [service-selector Service/db set-field, image-missing Deployment/web roll-back]
- name: dependency-crashes
  web: true
  fault: [{ patch: configmap/settings, with: { data: { POOL: "0" } } }, { replace: db }]
  shows: ERROR db.*CrashLoopBackOff|CrashLoopBackOff.*ERROR db
  causes: [config-changed ConfigMap/settings set-field]

- name: volume-elsewhere
  alike:
    - apply: { apiVersion: v1, kind: PersistentVolume, metadata: { name: $NS }, spec: { capacity: { storage: 1Gi }, accessModes: [ReadWriteOnce], hostPath: { path: /tmp }, claimRef: { namespace: $NS, name: data }, nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [n1] }] }] } } } }
    - apply: { apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: data }, spec: { volumeName: $NS, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }
    - pod: { volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }] }
  fault: [{ pod: { nodeSelector: { kubernetes.io/hostname: n2 } } }]
  shows: PersistentVolume's node affinity
  causes: [volume-conflict Deployment/db roll-back]
  undo: [{ kubectl: [delete, persistentvolume/$NS, --wait=false] }]
- name: webhook
  alike:
    - apply:
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingWebhookConfiguration
        metadata: { name: $NS }
        webhooks:
          - { name: check.example.com, sideEffects: None, admissionReviewVersions: [v1], clientConfig: { service: { namespace: $NS, name: check } },
              namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: $NS } },
              rules: [{ apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE] }] }
  fault: [{ replace: db }]
  shows: failed calling webhook
  causes: [webhook ValidatingWebhookConfiguration/$NS set-field]
  undo: [{ kubectl: [delete, validatingwebhookconfiguration/$NS] }]
- name: cordoned
  alike: [{ pod: { nodeSelector: { kubernetes.io/hostname: n2 } } }, ready, { kubectl: [cordon, n2] }]
  fault: [{ replace: db }]
  shows: were unschedulable
  causes: [node-cordoned Node/n2 uncordon]
  undo: [{ kubectl: [uncordon, n2] }]
- name: tainted
  alike: [{ pod: { nodeSelector: { kubernetes.io/hostname: n2 } } }, ready, { kubectl: [taint, node, n2, "team=data:NoSchedule"] }]
  fault: [{ replace: db }]
  shows: untolerated taint
  causes: [node-tainted Node/n2 remove-taint]
  undo: [{ kubectl: [taint, node, n2, team-] }]
- name: preempted
  alike:
    - { pod: { nodeSelector: { kubernetes.io/hostname: n2 } }, db: { ports: [{ containerPort: 5432, hostPort: 25432 }] } }
    - kubectl: [create, priorityclass, $NS, --value=1000]
  fault: [{ apply: { apiVersion: v1, kind: Pod, metadata: { name: report }, spec: { priorityClassName: $NS, terminationGracePeriodSeconds: 1, nodeSelector: { kubernetes.io/hostname: n2 }, containers: [{ name: report, image: "127.0.0.1:5000/app:v1", ports: [{ containerPort: 5432, hostPort: 25432 }] }] } } }]
  shows: Preempted
  after: 5
  causes: [preempted Pod/report manual]
  undo: [{ kubectl: [delete, priorityclass/$NS] }]
