runbook: kubernetes-access-revoke
title: Revoke a compromised user's permissions in a cluster
category: security
owner: "@platform-sre"
summary: >-
  Saves the bindings as evidence. After approval, deletes the binding that you specify and those that apply only to the
  user, and detaches the EKS access policies of an IAM identity. The cluster needs "may-change: [rbac]" in tasuki.yml. An
  undo attaches the policies again but recreates no binding, because Tasuki may not grant roles. Shared bindings, the
  user's groups, aws-auth and tokens need manual work. For the user's permissions in AWS, use
  compromised-identity-contain.
symptoms: [unknown cluster-admin binding, stolen ServiceAccount token, anonymous access to the Kubernetes API]
target: cluster
max-duration: 6h
lock: rbac
premise:                                  # checked again after approval; if false, the run ends
  - kubernetes-access-left: { user: "${params.user}", binding: "${params.binding}" }
parameters:
  user: { type: string, default: "", max: 300,
          description: "As the audit log names it, such as system:serviceaccount:shop:api, or the ARN of an IAM user or role" }
  binding: { type: string, default: "", max: 253, description: A hostile RoleBinding or ClusterRoleBinding; the name is searched for in every namespace }
  steady: { type: duration, default: 5m, min: 5s, max: 1h, description: How long no new binding may appear }
limits:
  maxBindings: { type: int, default: 20, min: 1, max: 50, description: The most bindings and access policies that one run removes }
triggers:
  - source: guardduty
    when: >-
      alert.name.startsWith("CredentialAccess:Kubernetes/")
      || alert.name.matches(":Kubernetes/(SuccessfulAnonymousAccess|MaliciousIPCaller|TorIPCaller)")
    target: ${alert.object.cluster}
    with: { user: "${alert.detail.resource.kubernetesDetails.kubernetesUserDetails.username}" }
    start: propose
  - source: guardduty                     # the user of these is who granted, which may be an administrator
    when: >-
      alert.name in ["PrivilegeEscalation:Kubernetes/AnomalousBehavior.RoleBindingCreated",
      "Policy:Kubernetes/AdminAccessToDefaultServiceAccount", "Policy:Kubernetes/AnonymousAccessGranted"]
    target: ${alert.cluster}
    with:
      binding: ${alert.detail.service.action.?kubernetesRoleBindingDetails.?name.or(alert.detail.service.action.?kubernetesApiCallAction.?resourceName)}
      user: '${alert.name.endsWith("AnonymousAccessGranted") ? "system:anonymous" : ""}'
    start: propose
  - source: falco
    when: alert.name in ["Attach to cluster-admin Role", "Anonymous Request Allowed", "ClusterRole With Wildcard Created"]
    target: ${alert.cluster}
    with: { user: '${alert.detail["ka.user.name"]}' }
    start: propose

preflight:
  - id: named
    assert: params.user != "" || params.binding != ""
    message: Specify "user" or "binding". The cluster's audit log names both.
  - { id: access, run: kubernetes-access-state, with: { user: "${params.user}", binding: "${params.binding}" } }

decide:
  - set:
      who: listed(params.user, params.binding)
      going: steps.access.bindings.map(b, b.text) + steps.access.policies.map(p, p.policyArn.substring(p.policyArn.lastIndexOf("/") + 1))
  - id: nothing
    when: size(vars.going) == 0
    finish:
      outcome: handed-over
      message: >-
        Tasuki can take nothing away from ${vars.who}. Bindings that are shared or protected: ${listed(steps.access.left, "none")}.
        Check its groups and aws-auth. For a role with an access entry, give the role's ARN as "user".
  - id: few
    assert: size(vars.going) <= limits.maxBindings
    message: ${size(vars.going)} bindings and policies match, and one run takes at most ${limits.maxBindings}. Give only "binding".
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Revoke the permissions of ${vars.who}
      message: >-
        It would revoke ${vars.going.join(", ")}. Bindings that are shared or protected, and stay: ${listed(steps.access.left,
        "none")}. Check in the audit log what ${vars.who} did, and which workloads need these permissions.

protect:                                  # this must succeed: a responder can make the bindings again only from it
  - id: saved
    foreach: { in: steps.access.bindings, as: one, at-most: 5, max: "${limits.maxBindings}" }
    steps:
      - id: roleBinding
        when: one.space != ""
        action: kubernetes.get
        with: { kind: RoleBinding, namespace: "${one.space}", name: "${one.name}" }
        evidence: RoleBinding ${one.space}/${one.name}
      - id: clusterRoleBinding
        when: one.space == ""
        action: kubernetes.get
        with: { kind: ClusterRoleBinding, name: "${one.name}" }
        evidence: ClusterRoleBinding ${one.name}

act:
  - id: revoke
    title: Revoke the permissions
    gate: Take away ${vars.going.join(", ")}? Everything that uses these permissions fails at once. Tasuki cannot recreate a binding.
    steps:
      - id: policies
        foreach: { in: steps.access.policies, as: policy, max: "${limits.maxBindings}" }
        steps:
          - id: detach
            title: Detach ${policy.policyArn}
            action: aws.call
            with: { service: eks, operation: DisassociateAccessPolicy,
                    params: { clusterName: "${target.eks}", principalArn: "${params.user}", policyArn: "${policy.policyArn}" } }
            undo:
              - id: attach
                title: Attach the access policy again
                action: aws.call
                with:
                  service: eks
                  operation: AssociateAccessPolicy
                  params: { clusterName: "${target.eks}", principalArn: "${params.user}", policyArn: "${policy.policyArn}",
                            accessScope: "${compact(policy.accessScope, [])}" }
      - id: bindings
        foreach: { in: steps.access.bindings, as: binding, max: "${limits.maxBindings}" }
        steps:
          - id: inNamespace
            title: Delete the RoleBinding ${binding.name}
            when: binding.space != ""
            action: kubernetes.delete
            with: { kind: RoleBinding, namespace: "${binding.space}", name: "${binding.name}", uid: "${binding.uid}" }
            undo: { none: Tasuki may not grant roles. Recreate the binding manually from the evidence. }
          - id: inCluster
            title: Delete the ClusterRoleBinding ${binding.name}
            when: binding.space == ""
            action: kubernetes.delete
            with: { kind: ClusterRoleBinding, name: "${binding.name}", uid: "${binding.uid}" }
            undo: { none: Tasuki may not grant roles. Recreate the binding manually from the evidence. }

verify:
  - id: gone
    title: No ClusterRoleBinding comes back
    action: kubernetes.list
    with: { kind: ClusterRoleBinding, limit: 5000 }
    keep: { back: 'result.items.filter(b, steps.access.bindings.exists(old, old.space == "" && old.name == b.name)).map(b, b.name)' }
    until: size(result.back) == 0
    status: 'bindings that are back: ${listed(result.back, "none")}'
    every: ${unlessBrief(params.steady, "30s")}
    stable: ${params.steady}
    within: ${params.steady + duration("2m")}
  - { id: after, run: kubernetes-access-state, with: { user: "${params.user}", binding: "${params.binding}" } }
  - { id: groups, when: '!(params.user in ["", "system:anonymous"])', run: kubernetes-access-groups, with: { user: "${params.user}" } }
  - set: { still: "steps.after.bindings.map(b, b.text) + steps.after.left + steps.after.policies.map(p, p.policyArn) + steps.groups.bindings.orValue([])" }
  - id: open
    when: size(vars.still) > 0
    finish: { outcome: handed-over, message: "${vars.who} is NOT contained. It still has ${vars.still.join(', ')}. Edit those manually." }
  - id: groupsUnknown
    when: '!params.user.matches("^$|^system:(anonymous$|serviceaccount:)")'
    finish:
      outcome: handed-over
      message: The bindings are revoked, but ${vars.who} is NOT contained while it has groups, which Tasuki cannot read. Remove it from aws-auth, its access entry or your identity provider.
  - id: revoked
    finish: { outcome: done, message: "The permissions are revoked, and no binding has come back. Not verified: a request by ${vars.who}, its open sessions, and what it created." }
