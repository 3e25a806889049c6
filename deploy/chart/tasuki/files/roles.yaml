# What node-replace needs, without Karpenter. Written by a test; this writes it anew:
# mvn -q -pl tests/activities-tests -am test -Dtest=ChartRolesTest -Dsurefire.failIfNoSpecifiedTests=false -Dtasuki.write-docs=true
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: tasuki-read
rules:
- apiGroups:
  - ''
  resources:
  - nodes
  verbs:
  - get
  - list
- apiGroups:
  - ''
  resources:
  - pods
  verbs:
  - get
  - list
- apiGroups:
  - apps
  resources:
  - daemonsets
  verbs:
  - get
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: tasuki-change
rules:
- apiGroups:
  - ''
  resources:
  - nodes
  verbs:
  - patch
- apiGroups:
  - ''
  resources:
  - pods/eviction
  verbs:
  - create
