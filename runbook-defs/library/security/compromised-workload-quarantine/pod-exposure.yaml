block: pod-exposure
title: Read what an intruder in a pod can reach
summary: Reads the pod's access to its node, its Secrets and roles, and the policies that would keep it connected.
parameters:
  namespace: { type: name, description: Its namespace }
  pod: { type: name, description: Name of the pod }
  account: { type: name, description: Its ServiceAccount }
  escaped: { type: bool, default: false, description: A finding says that the node was reached }
steps:
  - id: spec
    title: Read what the pod shares, its Secrets and its policies
    action: kubernetes.pod-exposure
    with: { namespace: "${params.namespace}", pod: "${params.pod}" }
  - set: { subject: '"ServiceAccount/" + params.namespace + "/" + params.account' }
  - on-failure: continue                  # the answer then says that some roles could not be read
    parallel:
      - id: irsa
        title: Does its ServiceAccount name an IAM role?
        action: kubernetes.get
        with: { kind: ServiceAccount, namespace: "${params.namespace}", name: "${params.account}" }
      - id: podIdentity
        title: Does EKS Pod Identity give it a role?
        action: aws.call
        with:
          service: eks
          operation: ListPodIdentityAssociations
          complete: true
          params: { clusterName: "${target.eks}", namespace: "${params.namespace}", serviceAccount: "${params.account}" }
        keep: { arns: "result.associations.map(a, a.associationArn)" }
        timeout: 30s
      - id: roles
        title: Which roles does it have in namespaces?
        action: kubernetes.list
        with: { kind: RoleBinding, limit: 5000 }
        keep: { names: "result.items.filter(b, vars.subject in b.subjects).map(b, b.role)" }
      - id: clusterRoles
        title: Which roles does it have in the whole cluster?
        action: kubernetes.list
        with: { kind: ClusterRoleBinding, limit: 5000 }
        keep: { names: "result.items.filter(b, vars.subject in b.subjects).map(b, b.role)" }
  - set:
      gaps: 'steps.spec.nodeAccess + steps.spec.openPolicies.map(name, "NetworkPolicy/" + name) + (params.escaped ? ["escaped"] : [])'
      meanings: >-
        translated({
        "hostNetwork": "it shares the node's network",
        "hostPID": "it sees the node's processes",
        "hostIPC": "it shares memory with the node",
        "hostPath": "it mounts files of the node",
        "privileged": "it is privileged",
        "escaped": "the intruder has reached the node"})
      roles: >-                           # "?" stands for what could not be read
        distinct([steps.irsa.roleArn.orValue("?")] + steps.podIdentity.arns.orValue(["?"]) + steps.roles.names.orValue(["?"])
        + steps.clusterRoles.names.orValue(["?"])).filter(name, name != "")
outputs:
  gaps: vars.gaps
  gapsInWords: translated(listed(vars.gaps.map(g, vars.meanings.en[?g].orValue(fill("{0} still lets traffic through", g))), "none"))
  secrets: steps.spec.secrets.join(", ")
  roles: vars.roles.join(", ")
  rolesInWords: >-
    translated(listed(vars.roles.filter(r, r != "?") + ("?" in vars.roles ? ["perhaps some that could not be read"] : []), "none"))
