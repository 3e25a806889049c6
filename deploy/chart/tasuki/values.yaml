# With no value but the image, this is the trial. With your own Temporal, begin with examples/small.yaml or examples/production.yaml.
# No secret stands here: passwords, tokens and keys are in Secrets that exist already, and are named below by "secrets".

fullnameOverride: ""            # names all objects; needed only if a parent chart has this chart twice. Never change it later

image:
  repository: ""                # where your CI pushed the image, such as registry.example.com/ops/tasuki
  tag: ""                       # left out: the chart's appVersion
  digest: ""                    # sha256:…, in the place of the tag
  pullPolicy: IfNotPresent
  pullSecrets: []               # names of Secrets

# tasuki.yml, as docs/reference/configuration.md describes it. The chart itself adds "runbooks" unless you follow a branch, "evidence.folder", and where processes listen.
# The web console is off until it has "console" (docs/operate/console.md).
config: {}

trial:                          # one pod with its own Temporal, while "config" has neither "temporal" nor "keys"
  cluster: here                 # this cluster's name; if your alerts have the label "cluster", its value
  user: admin                   # the first member
  allow: []                     # what may make changes: workload-fixes for all fixes of workloads, and ids of shipped runbooks
  alertmanager: ""              # a Service such as monitoring/alertmanager:9093, or a URL; left out: the cluster's only Alertmanager
  prometheus: ""                # a URL such as http://prometheus.monitoring.svc:9090, for metrics in diagnoses
  alertSecret: ""               # an existing Secret whose key "token" senders of alerts present; left out: the pod makes a token
  temporal: {}                  # moves the trial to your own Temporal, written as in tasuki.yml (docs/operate/moving.md)
  resources:
    requests: { cpu: 100m, memory: 768Mi }
    limits: { memory: 1536Mi }

runbooks:                       # your own; the shipped ones come with the image. To follow a branch, write config.runbooks instead (docs/operate/runbooks.md)
  configMap: ""                 # an existing ConfigMap, each key a file of the language
  bundle: ""                    # the key that holds a reviewed bundle, which then stands in the place of single files

plugins:                        # jars with your own actions (docs/operate/plugins.md); their settings stand under config.plugins
  volume: {}                    # any source of a volume, such as { configMap: { name: tasuki-plugins } }; every pod mounts it read-only

payloads:                       # evidence and large values: one volume that the starter and all workers write to
  volume: true                  # false: no volume, since config.evidence.s3 names a bucket (see README.md)
  claim: ""                     # an existing PersistentVolumeClaim; left out: one is made, and kept when the release is removed
  storageClass: ""              # left out: the cluster's default. It has to know ReadWriteMany once pods run on several nodes
  accessMode: ReadWriteMany
  size: 10Gi

journal:                        # its keys, and S3 or PostgreSQL, stand under config.journal (docs/operate/journal.md)
  claim: ""                     # for a journal in a folder: an existing PersistentVolumeClaim that all pods can write to

pods:                           # of the starter and every worker, unless these say otherwise
  resources:
    requests: { cpu: 250m, memory: 1Gi }
    limits: { memory: 1536Mi }  # 512Mi of it is for Helm and Kustomize, which a worker runs for fixes in Git
  javaOptions: -XX:MaxRAMPercentage=60 -XX:+ExitOnOutOfMemoryError
  secrets: []                   # Secrets that all pods mount, such as the certificate or API key for Temporal
  env: {}                       # variables that are no secrets, such as AWS_REGION
  annotations: {}
  labels: {}
  nodeSelector: {}
  tolerations: []
  priorityClassName: ""
  securityContext:              # one user for all pods, since payloads are readable by their owner only
    runAsUser: 10001
    runAsGroup: 10001
    fsGroup: 10001
  assignedUser: false           # true: leaves these three ids out, for a platform that assigns them, such as OpenShift

starter:
  replicas: 1
  secrets: []                   # names of Secrets; each key is a file, which tasuki.yml names as file:/run/secrets/SECRET/KEY
  serviceAccountAnnotations: {} # such as a role that may write the journal's bucket, and nothing else
  tlsSecret: ""                 # its certificate, a Secret of type kubernetes.io/tls: the starter accepts user tokens over HTTPS only
  ingress:                      # set its annotations so that it speaks HTTPS to the starter too, once that has a certificate
    enabled: false
    className: ""
    host: ""                    # such as tasuki.example.com
    tlsSecret: ""               # the certificate that the world sees
    annotations: {}

workers:                        # a Deployment each; one of them has to serve the pool "default"
  - name: default
    pools: [default]
    replicas: 1
    thisCluster: change         # what it may do in the cluster that it runs in: change, read or none
    secrets: []                 # as of the starter
    serviceAccountAnnotations: {}   # such as the role of an AWS account that it takes

thisCluster:                    # who reads and who changes the cluster that the release runs in
  createRoles: true             # false: somebody else makes and binds the two ClusterRoles (see README.md)
  roles: ""                     # what "tasuki permissions RUNBOOK… --format rbac" wrote, or "--format argocd" in a management cluster; left out: only for node-replace, without Karpenter

monitoring:                     # for the Prometheus Operator; allow your Prometheus under networkPolicy.managementFrom
  podMonitor: false             # scrapes every starter and worker
  rules: false                  # Tasuki's own alerts, as a PrometheusRule
  labels: {}                    # by which your Prometheus selects both, such as { release: kube-prometheus-stack }

networkPolicy:                  # peers are written as in a NetworkPolicy, such as { namespaceSelector: { matchLabels: { … } } }
  enabled: true
  starterFrom: []               # who reaches the starter; left out: everybody
  managementFrom: []            # who reads metrics; left out: nobody. Probes come through in any case
  temporalAt: []                # left out: anywhere, at the port of config.temporal.address
  apiServerAt: []               # left out: anywhere, at this port and at 443
  apiServerPort: 6443
  podIdentity: true             # lets all pods get credentials from the EKS Pod Identity Agent
  egress: []                    # more rules, for all pods: what your runbooks reach besides HTTPS
