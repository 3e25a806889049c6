block: kubernetes-access-groups
title: Find the bindings that give a user permissions through the groups that Kubernetes puts it in
summary: It leaves out the roles that every cluster gives to all users. Other groups come with a user's credentials, and cannot be read.
parameters:
  user: { type: string, description: As the audit log names it }
steps:
  - set:
      groups: >-
        ["Group/system:authenticated"] + (!params.user.startsWith("system:serviceaccount:") ? []
        : ["Group/system:serviceaccounts", "Group/system:serviceaccounts:" + params.user.split(":")[2]])
      usual: >-
        ["basic-user", "discovery", "public-info-viewer", "service-account-issuer-discovery", "cluster-trust-bundle-discovery"]
        .map(role, "ClusterRole/system:" + role)
  - id: inNamespaces
    action: kubernetes.list
    with: { kind: RoleBinding, limit: 5000 }
    keep: { names: 'result.items.filter(b, b.subjects.exists(s, s in vars.groups)).map(b, b.namespace + "/" + b.name + " (" + b.role + ")")' }
  - id: everywhere
    action: kubernetes.list
    with: { kind: ClusterRoleBinding, limit: 5000 }
    keep:
      names: result.items.filter(b, b.subjects.exists(s, s in vars.groups) && !(b.role in vars.usual)).map(b, b.name + " (" + b.role + ")")
outputs:
  bindings: steps.everywhere.names + steps.inNamespaces.names
