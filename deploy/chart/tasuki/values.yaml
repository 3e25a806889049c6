# With no value but the image, this is the trial. With your own Temporal, begin with examples/small.yaml or examples/production.yaml.
# Write no secret here. Put passwords, tokens and keys into Secrets, and list those under `secrets`.
# docs/reference/chart-values.md is generated from the comment above each key, and also lists the values that have no default.

# The name that all objects begin with. Set it only if a parent chart has this chart twice, and never change it later.
fullnameOverride: ""

# The image of all pods. You build it yourself, as deploy/README.md describes.
image:
  # Required. Where you pushed the image, such as `registry.example.com/ops/tasuki`.
  repository: ""
  # The image's tag. If empty, the chart's `appVersion` is used.
  tag: ""
  # A digest such as `sha256:…`, which is used instead of the tag.
  digest: ""
  # When a node pulls the image: `Always`, `IfNotPresent` or `Never`.
  pullPolicy: IfNotPresent
  # The names of Secrets with credentials for the registry.
  pullSecrets: []

# The contents of `tasuki.yml`: see docs/reference/configuration.md.
# The chart itself sets `evidence.folder`, the addresses that the processes listen on, and `runbooks` unless you follow a branch.
# In the trial, your lists extend the trial's own: see deploy/README.md.
# Outside the trial, the web console is off until you add `console`: see docs/operate/console.md.
config: {}

# The trial is a single pod with its own Temporal. The chart installs it if `config` has neither `temporal` nor `keys`.
trial:
  # Tasuki's name for this cluster. If your alerts have the label `cluster`, use that label's value.
  cluster: here
  # The name of the first user.
  user: admin
  # The ids of the shipped runbooks that may change the cluster. `workload-fixes` stands for all fixes of workloads.
  # It also takes your own runbooks that `config.runners` lists. If empty, no shipped runbook may make changes.
  allow: []
  # The Alertmanager to read alerts from: a Service such as `monitoring/alertmanager:9093`, or a URL.
  # If empty, Tasuki uses the cluster's only Alertmanager.
  alertmanager: ""
  # The Prometheus that diagnoses read metrics from, such as `http://prometheus.monitoring.svc:9090`.
  prometheus: ""
  # An existing Secret whose key `token` holds the token that senders of alerts must present. If empty, the pod creates a token.
  alertSecret: ""
  # Moves the trial to your own Temporal. Write it like `temporal` in `tasuki.yml`: see docs/operate/moving.md.
  temporal: {}
  # The CPU and memory of the trial's pod.
  resources:
    requests: { cpu: 100m, memory: 768Mi }
    limits: { memory: 1536Mi }

# Your own runbooks. The shipped runbooks come with the image.
# To follow a Git branch, set `config.runbooks` instead: see docs/operate/runbooks.md.
runbooks:
  # An existing ConfigMap in which each key is a runbook file.
  configMap: ""
  # The key of that ConfigMap that holds a reviewed bundle. Tasuki then loads the bundle instead of single files.
  bundle: ""

# Jars with your own actions. Their settings go under `config.plugins`: see docs/operate/plugins.md.
plugins:
  # Any volume source that has the jars, such as `{ configMap: { name: tasuki-plugins } }`. Every pod mounts it read-only.
  volume: {}

# The volume for evidence and large values. The starter and all workers write to it.
payloads:
  # Set this to `false` to do without the volume. `config.evidence.s3` must then name a bucket.
  volume: true
  # An existing PersistentVolumeClaim. If empty, the chart creates one, which stays when you uninstall the release.
  claim: ""
  # The storage class of the new claim. If empty, the cluster's default is used.
  storageClass: ""
  # `ReadWriteMany`, which the storage class must support, or `ReadWriteOnce` if all pods run on one node.
  # The trial always uses `ReadWriteOnce`.
  accessMode: ReadWriteMany
  # The size of the new claim.
  size: 10Gi

# The journal is the audit log. Its keys, and S3 or PostgreSQL, go under `config.journal`: see docs/operate/journal.md.
journal:
  # For a journal in a folder, an existing PersistentVolumeClaim that all pods can write to.
  # If the journal has no store, the chart creates a claim like that of `payloads`, which stays when you uninstall the release.
  claim: ""

# Settings of all pods. The starter and each worker can override some of them.
pods:
  # The CPU and memory of each starter and worker.
  # 512Mi of the limit is for Helm and Kustomize, which a worker runs for fixes in Git.
  resources:
    requests: { cpu: 250m, memory: 1Gi }
    limits: { memory: 1536Mi }
  # The JVM options of each starter and worker. The trial does not use them.
  javaOptions: -XX:MaxRAMPercentage=60 -XX:+ExitOnOutOfMemoryError
  # The names of Secrets that all pods mount, such as the certificate or API key for Temporal.
  # Each key becomes a file, which `config` refers to as `file:/run/secrets/SECRET/KEY`.
  secrets: []
  # Environment variables by name, such as `AWS_REGION`. A name that suggests a secret is refused.
  env: {}
  # Annotations to add to every pod.
  annotations: {}
  # Labels to add to every pod.
  labels: {}
  # The labels that a node must have to run the pods.
  nodeSelector: {}
  # The taints that the pods tolerate, written as in a pod's spec.
  tolerations: []
  # The PriorityClass of the pods.
  priorityClassName: ""
  # All pods run as one user, because stored files are readable only by their owner. Choose the ids before the first start.
  securityContext:
    # The user id of the processes. It cannot be 0.
    runAsUser: 10001
    # The group id of the processes.
    runAsGroup: 10001
    # The group id that owns the volumes.
    fsGroup: 10001
  # Leaves out `runAsUser`, `runAsGroup` and `fsGroup`, for a platform that assigns them, such as OpenShift.
  assignedUser: false

# The starter receives alerts and the requests of users, and starts runs.
starter:
  # The number of pods. Use two in production.
  replicas: 1
  # The names of Secrets that the starter mounts in addition to `pods.secrets`.
  secrets: []
  # Annotations of the starter's service account, such as an IAM role that may only write to the journal's bucket.
  serviceAccountAnnotations: {}
  # A Secret of type `kubernetes.io/tls` with the starter's certificate. Users' tokens need HTTPS, or `kubectl port-forward`.
  tlsSecret: ""
  # Makes the starter reachable from outside the cluster.
  ingress:
    # Creates the Ingress.
    enabled: false
    # The IngressClass. If empty, the cluster's default is used.
    className: ""
    # The host name, such as `tasuki.example.com`. Required if the Ingress is enabled.
    host: ""
    # The Secret with the certificate that the Ingress presents to clients.
    tlsSecret: ""
    # Annotations of the Ingress. If you set `starter.tlsSecret`, add the one that makes your controller use HTTPS to the starter.
    annotations: {}

# Workers carry out the steps of runs. Each entry of this list becomes a Deployment.
# Your list replaces the default entry as a whole.
workers:
  # Required. The worker's name, with at most 16 characters.
  - name: default
    # Required. The pools whose steps this worker carries out. One worker must serve the pool `default`.
    pools: [default]
    # The number of pods. Use two in production.
    replicas: 1
    # What the worker may do in the cluster that it runs in: `change`, `read` or `none`.
    # If your entry leaves this key out, it is `none`.
    thisCluster: change
    # The names of Secrets that this worker mounts in addition to `pods.secrets`.
    secrets: []
    # Annotations of this worker's service account, such as its IAM role.
    serviceAccountAnnotations: {}

# The ClusterRoles with which workers read and change the cluster that they run in.
thisCluster:
  # Set this to `false` if you create and bind the two ClusterRoles yourself.
  createRoles: true
  # The output of `tasuki permissions --format rbac`, or of `--format argocd` in a management cluster.
  # Give it with `--set-file` at every upgrade. If empty, the roles cover only the runbook `node-replace`, without Karpenter.
  roles: ""

# Objects for the Prometheus Operator, with which you monitor Tasuki itself.
monitoring:
  # Creates a PodMonitor for every starter and worker. Also allow your Prometheus under `networkPolicy.managementFrom`.
  podMonitor: false
  # Creates a PrometheusRule with alerts about Tasuki.
  rules: false
  # The labels by which your Prometheus selects these objects, such as `{ release: kube-prometheus-stack }`.
  labels: {}

# Write each peer as in a NetworkPolicy, such as `{ namespaceSelector: { matchLabels: { … } } }`.
# DNS and port 443 are always open for outgoing traffic. The trial limits only incoming traffic.
networkPolicy:
  # Creates the NetworkPolicies.
  enabled: true
  # The peers that may reach the starter. If empty, everybody may.
  starterFrom: []
  # The peers that may read metrics. If empty, nobody may. The kubelet's probes always get through.
  managementFrom: []
  # The peers at which pods may reach the port of `config.temporal.address`. If empty, any address is allowed.
  temporalAt: []
  # The peers at which workers may reach `apiServerPort`. If empty, any address is allowed.
  apiServerAt: []
  # The port of your Kubernetes API servers, if it is not 443.
  apiServerPort: 6443
  # Lets all pods get credentials from the EKS Pod Identity Agent.
  podIdentity: true
  # More egress rules for all pods, for whatever your runbooks reach on other ports, such as a database.
  egress: []
