block: kubernetes-access-state
title: Find the bindings and access policies that give a user permissions in a cluster
summary: >-
  A binding can be deleted if it is the named one, or has no other subject. Those that the cluster or Tasuki need are
  never deleted.
parameters:
  user: { type: string, description: As the audit log names it or the ARN of an IAM identity; may be empty }
  binding: { type: string, description: The name of a binding; may be empty }
steps:
  - set:
      subject: >-
        params.user.startsWith("system:serviceaccount:") ? "ServiceAccount/" + params.user.substring(22).replace(":", "/")
        : "User/" + params.user
  - set: { subjects: '[vars.subject] + (params.user == "system:anonymous" ? ["Group/system:unauthenticated"] : [])' }
  - id: local
    action: kubernetes.list
    with: { kind: RoleBinding, limit: 5000 }
    keep: { found: "result.items.filter(b, b.name == params.binding || b.subjects.exists(s, s in vars.subjects))" }
  - id: global
    action: kubernetes.list
    with: { kind: ClusterRoleBinding, limit: 5000 }
    keep:                                 # that one lets everybody read /healthz and /version, and Kubernetes recreates it
      found: >-
        result.items.filter(b, b.name != "system:public-info-viewer"
        && (b.name == params.binding || b.subjects.exists(s, s in vars.subjects)))
  - id: entry
    when: params.user.startsWith("arn:")
    action: aws.call
    with: { service: eks, operation: ListAssociatedAccessPolicies, complete: true, params: { clusterName: "${target.eks}", principalArn: "${params.user}" } }
    on-failure: continue
  - id: readable
    assert: failure.entry in ["", "not-found"]
    message: The access entry of ${params.user} cannot be read. Check eks-name in tasuki.yml, and Tasuki's permissions.
  - set:
      needed: >-                          # the bindings of the cluster itself and of Tasuki
        (steps.local.found + steps.global.found).filter(b, !b.name.matches("^[a-z0-9][-a-z0-9.]*$") || b.namespace.matches("^(kube-.*|tasuki)$")
        || b.subjects.exists(s, s.matches("^ServiceAccount/(kube-system|tasuki)/|^(User|Group)/(tasuki|eks:|system:(masters|node|kube-|bootstrap))")))
        .map(b, [b.namespace, b.name])
  - set:
      all: >-
        (steps.local.found + steps.global.found).map(b, {"name": b.name, "space": b.namespace, "uid": b.uid,
        "text": (b.namespace == "" ? "" : b.namespace + "/") + b.name + " (" + b.role + " → " + b.subjects.join(" + ") + ")",
        "goes": string((b.name == params.binding || b.subjects.all(s, s in vars.subjects)) && !([b.namespace, b.name] in vars.needed))})
outputs:
  bindings: vars.all.filter(b, b.goes == "true")
  left: vars.all.filter(b, b.goes == "false").map(b, b.text)
  policies: steps.entry.associatedAccessPolicies.orValue([])
