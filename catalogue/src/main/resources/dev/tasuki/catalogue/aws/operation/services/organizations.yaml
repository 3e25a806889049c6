ListPoliciesForTarget:
  takes:
    targetId: { text: "The account, unit or root.", example: "111122223333" }
    filter: { text: Which kind of policy., example: SERVICE_CONTROL_POLICY, one-of: [SERVICE_CONTROL_POLICY, RESOURCE_CONTROL_POLICY] }
  answers:
    policies: { records: Its policies. }
    policies.id: { text: Id., example: p-examplepolicyid111 }
    policies.name: { text: Name., example: deny-all }
AttachPolicy:
  takes:
    policyId: { text: The policy., example: p-examplepolicyid111 }
    targetId: { text: "The account, unit or root.", example: "111122223333" }
DetachPolicy:
  takes: organizations AttachPolicy
