# What the entries of situations.yaml begin with.
settings: { apiVersion: v1, kind: ConfigMap, metadata: { name: settings }, data: { POOL: "10" } }

workload:
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: $APP }
  spec:
    replicas: 2
    selector: { matchLabels: { app: $APP } }
    template:
      metadata: { labels: { app: $APP } }
      spec:
        terminationGracePeriodSeconds: 1
        automountServiceAccountToken: false
        volumes: [{ name: data, emptyDir: {} }]
        containers:
          - name: app
            image: 127.0.0.1:5000/app:v1
            command:
              - sh
              - -c
              - |
                trap 'exit 0' TERM
                echo "starting $VERSION"
                eval "$0"
                [ "$POOL" != ten ] || { echo "FATAL: POOL must be a number" >&2; exit 1; }
                echo ok > /tmp/index.html
                httpd -f -p 8080 -h /tmp & wait
            args: [":"]
            envFrom: [{ configMapRef: { name: settings } }]
            volumeMounts: [{ name: data, mountPath: /data }]
            resources: { requests: { cpu: 5m, memory: 8Mi }, limits: { memory: 32Mi } }
            readinessProbe: { httpGet: { path: /, port: 8080 }, periodSeconds: 3, timeoutSeconds: 9 }

cronJob:
  apiVersion: batch/v1
  kind: CronJob
  metadata: { name: nightly }
  spec:
    schedule: "0 0 30 2 *"
    jobTemplate:
      spec:
        backoffLimit: 0
        template:
          spec:
            restartPolicy: Never
            terminationGracePeriodSeconds: 1
            containers:
              - name: main
                image: 127.0.0.1:5000/app:v1
                command: [sh, -c]
                envFrom: [{ configMapRef: { name: settings } }]
                resources: { limits: { memory: 32Mi } }

with:
  pod-crashloop-recover: &api { namespace: $NS, workload: Deployment/api, steady: 5s }
  pod-oom-eviction-recover: *api
  image-pull-recover: *api
  release-rollback: *api
  pod-pending-resolve: { namespace: $NS }
  batch-rerun: { namespace: $NS, job: nightly-1, within: 5m }
  pvc-bind-and-mount-recover: { namespace: $NS, claim: data }
  admission-webhook-bypass: { webhook: check.example.com }
  compromised-workload-quarantine: { namespace: $NS, pod: $POD_NAME }
  node-replace: { node: $N2, patience: 5s, steady: 5s }
  node-retire: { node: $N2, steady: 5s }

# What runbooks read, and moto lacks.
aws:
  answers:
    - { operation: "health:DescribeEvents" }
    - { operation: "cloudtrail:LookupEvents" }
    - { operation: "eks:ListPodIdentityAssociations", answer: { associations: [] } }
