runbook: kubernetes-access-revoke
story:
  en: With a stolen token, somebody has made a ServiceAccount administrator of the cluster.
  ja: 盗まれたトークンで、ServiceAccount がクラスターの管理者にされました。
configuration: { clusters: { prod-a: { may-change: [rbac] } } }
watch:
  backdoor: /apis/rbac.authorization.k8s.io/v1/clusterrolebindings/backdoor-$ROUND
  own: /apis/rbac.authorization.k8s.io/v1/namespaces/stolen-$ROUND/rolebindings/api
  other: /apis/rbac.authorization.k8s.io/v1/namespaces/stolen-$ROUND/rolebindings/web
arrange:
  - apply:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: { name: backdoor-$ROUND }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin }
      subjects: [{ kind: ServiceAccount, namespace: stolen-$ROUND, name: api }]
  - apply:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { namespace: stolen-$ROUND, name: api }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit }
      subjects: [{ kind: ServiceAccount, namespace: stolen-$ROUND, name: api }]
  - apply:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { namespace: stolen-$ROUND, name: web }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
      subjects: [{ kind: ServiceAccount, namespace: stolen-$ROUND, name: web }]
params: { user: "system:serviceaccount:stolen-$ROUND:api", steady: 5s }
finding: [backdoor-$ROUND (ClusterRole/cluster-admin, "and stay: none"]
kill-at: delete clusterrolebindings
recovered: [size(vars.backdoor) == 0, size(vars.own) == 0, size(vars.other) > 0]
