test: kubernetes-access-revoke
given:
  target: { name: prod-a, eks: shop }
  params: { user: "system:serviceaccount:shop:api", steady: 5s }
  answers:
    local: { items: [{ namespace: shop, name: edit, uid: u1, role: Role/edit, subjects: [ServiceAccount/shop/api] }] }
    global:
      items:
        - { name: backdoor, uid: u2, role: ClusterRole/cluster-admin, subjects: [ServiceAccount/shop/api] }
        - { name: readers, role: ClusterRole/view, subjects: [ServiceAccount/shop/api, User/aiko] }
        - { name: cluster-admin, role: ClusterRole/cluster-admin, subjects: ["Group/system:masters"] }
    roleBinding: {}
    clusterRoleBinding: {}
    gone: {}
    after/local: {}
    after/global: {}
    inNamespaces: {}
    everywhere: { items: [{ name: "system:discovery", role: "ClusterRole/system:discovery", subjects: ["Group/system:authenticated"] }] }
  responders: [{ at: revoke, by: hanako, approve: true }, { at: revoke, by: taro, approve: true }]
cases:
  - name: GuardDuty names a user that reads secrets
    alert: { source: guardduty, name: "CredentialAccess:Kubernetes/AnomalousBehavior.SecretsAccessed", cluster: prod-a,
             detail: { resource: { kubernetesDetails: { kubernetesUserDetails: { username: mallory } } } } }
    expect: { starts: { start: propose, params: { user: mallory } } }
  - name: GuardDuty names a new binding
    alert: { source: guardduty, name: "PrivilegeEscalation:Kubernetes/AnomalousBehavior.RoleBindingCreated", cluster: prod-a,
             detail: { service: { action: { kubernetesRoleBindingDetails: { name: backdoor } } } } }
    expect: { starts: { start: propose, params: { binding: backdoor, user: "" } } }
  - name: Falco names a user
    alert: { source: falco, name: Anonymous Request Allowed, cluster: prod-a, detail: { ka.user.name: "system:anonymous" } }
    expect: { starts: { start: propose, params: { user: "system:anonymous" } } }
  - name: diagnose says what would go and what stays
    mode: diagnose
    responders: []
    expect: { outcome: done, ran: [], message: "cluster-admin → ServiceAccount/shop/api). Bindings that are shared or protected, and stay: readers" }
  - name: only the user's own bindings are deleted
    expect: { outcome: done, ran: [bindings.0/inNamespace, bindings.1/inCluster], inputs: { bindings.1/inCluster: { uid: u2 } } }
  - name: a shared binding that stays is named at the end
    params: { user: "arn:aws:iam::111122223333:user/ci" }
    answers:
      entry: { associatedAccessPolicies: [{ policyArn: policy/Edit }] }
      after/entry: {}
      after/global: { items: [{ name: readers, subjects: ["User/arn:aws:iam::111122223333:user/ci", User/aiko] }] }
    expect: { outcome: handed-over, message: "NOT contained. It still has readers" }
  - name: a binding of all ServiceAccounts of its namespace still gives it access
    answers: { everywhere: { items: [{ name: all, role: ClusterRole/edit, subjects: ["Group/system:serviceaccounts:shop"] }] } }
    expect: { outcome: handed-over, message: "NOT contained. It still has all (ClusterRole/edit)" }
  - name: a user whose groups cannot be read is not called contained
    params: { user: mallory, binding: backdoor }
    expect: { outcome: handed-over, message: mallory is NOT contained while it has groups }
  - name: a binding that the cluster needs stays even if it is named
    params: { user: "", binding: cluster-admin }
    responders: []
    expect: { outcome: handed-over, ran: [], message: "protected: cluster-admin" }
  - name: an undo attaches an access policy with its old scope
    params: { user: "arn:aws:iam::111122223333:role/ci" }
    answers:
      entry: { associatedAccessPolicies: [{ policyArn: policy/Edit, accessScope: { type: namespace, namespaces: [shop] } }] }
      gone: { error: denied }
    more-responders: [{ at: gone, by: taro, choose: undo, reason: it was an administrator }]
    expect: { ran: [policies.0/detach], inputs: { policies.0/detach/undo/attach: { params: { accessScope: { namespaces: [shop] } } } } }
  - name: the bindings go before approval
    answers:
      kubernetes-access-left/latest/local: [{ items: [{ name: edit, subjects: [ServiceAccount/shop/api] }] }, {}]
      kubernetes-access-left/latest/global: {}
    expect: { outcome: no-action, ran: [] }
