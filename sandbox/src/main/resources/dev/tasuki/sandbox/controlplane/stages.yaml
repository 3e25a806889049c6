# What kwok makes of nodes and pods: a node is Ready unless a test has made it unhealthy, a pod runs at once, a pod of a Job succeeds unless an argument of it is held, and one that is deleted is gone.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: node-becomes-ready
spec:
  resourceRef: { apiGroup: v1, kind: Node }
  selector:
    matchExpressions:
      - key: '.status.conditions.[] | select( .type == "Ready" ) | .status'
        operator: NotIn
        values: ["True"]
      - key: '.metadata.annotations["tasuki.dev/unhealthy"]'
        operator: DoesNotExist
  next:
    statusTemplate: |
      {{ $now := Now }}
      conditions:
      {{ range NodeConditions }}
      - type: {{ .type | Quote }}
        status: {{ .status | Quote }}
        reason: {{ .reason | Quote }}
        message: {{ .message | Quote }}
        lastHeartbeatTime: {{ $now | Quote }}
        lastTransitionTime: {{ $now | Quote }}
      {{ end }}
      addresses:
      - type: Hostname
        address: {{ NodeName | Quote }}
      - type: InternalIP
        address: {{ NodeIP | Quote }}
      allocatable:
      {{ with .status.allocatable }}
      {{ YAML . 1 }}
      {{ else }}
        cpu: "64"
        memory: 256Gi
        pods: "250"
      {{ end }}
      capacity:
      {{ with .status.capacity }}
      {{ YAML . 1 }}
      {{ else }}
        cpu: "64"
        memory: 256Gi
        pods: "250"
      {{ end }}
      nodeInfo:
        architecture: amd64
        bootID: ""
        containerRuntimeVersion: kwok
        kernelVersion: kwok
        kubeProxyVersion: kwok
        kubeletVersion: kwok
        machineID: ""
        operatingSystem: linux
        osImage: kwok
        systemUUID: ""
      {{ with NodePort }}
      daemonEndpoints:
        kubeletEndpoint:
          Port: {{ . }}
      {{ end }}
      phase: Running
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-runs
spec:
  resourceRef: { apiGroup: v1, kind: Pod }
  selector:
    matchExpressions:
      - key: .metadata.deletionTimestamp
        operator: DoesNotExist
      - key: .status.phase
        operator: In
        values: [Pending]
      - key: '(.metadata.annotations["tasuki.dev/crashes"] // "never") as $at | select($at == "always" or $at == .spec.containers[0].resources.limits.memory) | $at'
        operator: DoesNotExist
  next:
    statusTemplate: |
      {{ $now := Now }}
      conditions:
      {{ range $type := list "Initialized" "Ready" "ContainersReady" "PodScheduled" }}
      - type: {{ $type | Quote }}
        status: "True"
        lastTransitionTime: {{ $now | Quote }}
      {{ end }}
      {{ range .spec.readinessGates }}
      - type: {{ .conditionType | Quote }}
        status: "True"
        lastTransitionTime: {{ $now | Quote }}
      {{ end }}
      containerStatuses:
      {{ range .spec.containers }}
      - name: {{ .name | Quote }}
        image: {{ .image | Quote }}
        imageID: ""
        ready: true
        restartCount: 0
        started: true
        {{ with .resources }}
        resources:
        {{ YAML . 2 }}
        {{ end }}
        state:
          running:
            startedAt: {{ $now | Quote }}
      {{ end }}
      phase: Running
      startTime: {{ $now | Quote }}
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: job-succeeds
spec:
  resourceRef: { apiGroup: v1, kind: Pod }
  selector:
    matchExpressions:
      - key: .metadata.deletionTimestamp
        operator: DoesNotExist
      - key: .status.phase
        operator: In
        values: [Running]
      - key: '.metadata.ownerReferences.[].kind'
        operator: In
        values: [Job]
      # A test that wants another end than success writes it into the status itself.
      - key: '.spec.containers.[].args.[]'
        operator: NotIn
        values: [held, held.example]
  next:
    statusTemplate: |
      {{ $now := Now }}
      containerStatuses:
      {{ range $index, $container := .spec.containers }}
      - name: {{ $container.name | Quote }}
        image: {{ $container.image | Quote }}
        imageID: ""
        ready: false
        restartCount: 0
        started: false
        state:
          terminated:
            exitCode: 0
            reason: Completed
            startedAt: {{ $now | Quote }}
            finishedAt: {{ $now | Quote }}
      {{ end }}
      phase: Succeeded
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-is-gone
spec:
  resourceRef: { apiGroup: v1, kind: Pod }
  selector:
    matchExpressions:
      - key: .metadata.deletionTimestamp
        operator: Exists
  next:
    delete: true
---
# The annotation is "always", or the memory limit at which the first container is killed.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-crashes
spec:
  resourceRef: { apiGroup: v1, kind: Pod }
  selector:
    matchExpressions:
      - key: .metadata.deletionTimestamp
        operator: DoesNotExist
      - key: .status.phase
        operator: In
        values: [Pending]
      - key: '(.metadata.annotations["tasuki.dev/crashes"] // "never") as $at | select($at == "always" or $at == .spec.containers[0].resources.limits.memory) | $at'
        operator: Exists
  next:
    statusTemplate: |
      {{ $always := eq (index .metadata.annotations "tasuki.dev/crashes") "always" }}
      {{ $first := index .spec.containers 0 }}
      conditions:
      - type: Ready
        status: "False"
        lastTransitionTime: {{ Now | Quote }}
      containerStatuses:
      - name: {{ $first.name | Quote }}
        image: {{ $first.image | Quote }}
        imageID: ""
        ready: false
        restartCount: 5
        state:
          waiting:
            reason: CrashLoopBackOff
        lastState:
          terminated:
            exitCode: {{ if $always }}1{{ else }}137{{ end }}
            reason: {{ if $always }}Error{{ else }}OOMKilled{{ end }}
            finishedAt: {{ Now | Quote }}
      phase: Running
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: debug-container-runs
spec:
  resourceRef: { apiGroup: v1, kind: Pod }
  selector:
    matchExpressions:
      - key: .metadata.deletionTimestamp
        operator: DoesNotExist
      - key: 'select((.spec.ephemeralContainers // [] | length) > (.status.ephemeralContainerStatuses // [] | length)) | .metadata.name'
        operator: Exists
  next:
    statusTemplate: |
      ephemeralContainerStatuses:
      {{ range .spec.ephemeralContainers }}
      - name: {{ .name | Quote }}
        image: {{ .image | Quote }}
        imageID: ""
        ready: false
        restartCount: 0
        state:
          running:
            startedAt: {{ Now | Quote }}
      {{ end }}
