# What kwok makes of nodes and pods: a node is Ready unless a test has made it unhealthy, a pod runs at once, a pod of a Job succeeds unless an argument of it is held, and one that is deleted is gone.
# KwokTemplates puts the recorded statuses in.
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
      {{ $size := dict "cpu" "64" "memory" "256Gi" "pods" "250" }}
      RECORDED node/ready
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
      # kwok can play a stage twice, which would overwrite a status that a test has just written.
      - key: '.metadata.annotations["tasuki.dev/own-status"]'
        operator: DoesNotExist
      # A pod that was given a failed pull is Pending too, and stays so.
      - key: '.status.containerStatuses.[].state.waiting.reason'
        operator: NotIn
        values: [ErrImagePull, ImagePullBackOff]
  next:
    statusTemplate: |
      RECORDED pod/ready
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
      # A test that wants another end than success gives it a recorded status itself.
      - key: '.spec.containers.[].args.[]'
        operator: NotIn
        values: [held, held.example]
  next:
    statusTemplate: |
      RECORDED pod/completed
---
# Unlike a kubelet, kwok deletes a pod by its name alone. That deletion first sets the grace period to 0.
# If this update matched too, a second deletion could remove a new pod of the same name.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-is-gone
spec:
  resourceRef: { apiGroup: v1, kind: Pod }
  selector:
    matchExpressions:
      - key: .metadata.deletionGracePeriodSeconds > 0
        operator: In
        values: ["true"]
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
      {{ if eq (index .metadata.annotations "tasuki.dev/crashes") "always" }}
      RECORDED pod/crash-loop after 5 restarts
      {{ else }}
      RECORDED pod/oom-killed after 5 restarts
      {{ end }}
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
      RECORDED pod/debugged
