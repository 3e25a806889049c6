# Snapshots that were written by hand after reports of wrong answers, each in the file of its name.
# "causes" are kind, object and fix; "says" are parts of the finding, and "never" what it must not say.
- { name: cordon-hides-dead-scheduler, causes: [unschedulable Deployment/api manual], says: [has not looked at it], never: [cordon] }
- { name: cordon-hides-taint, causes: [node-tainted Node/node-a manual], says: [dedicated], never: [uncordon] }
- { name: uncordon-quarantined-node, causes: [no-room Deployment/api manual], says: ["cordoned by the run compromised-workload-quarantine"], never: [uncordon] }
- { name: password-rejected-restart, causes: [credentials Deployment/api manual], says: ["(using password: YES)"] }
- { name: too-many-connections-restart, causes: [connection-limit Service/mysql manual], says: [no connections left] }
- { name: spring-port-in-use, causes: [port-conflict Deployment/api manual], says: [Port 8080] }
- { name: sandbox-killed-at-memory-limit, causes: [memory-limit Deployment/api raise-memory], says: [5Mi, 128Mi] }
- { name: argo-rollout-bad-release, causes: [release Rollout/api manual], says: ["api:2", argo-rollout-abort], never: [no earlier release] }
- { name: rollout-bad-canary, causes: [release Rollout/api manual], says: ["api:1.1", argo-rollout-abort], never: [pod-template-hash] }
- { name: cni-no-address-after-release, causes: [pod-addresses Node/node-a manual], says: [vpc-cni-ip-exhaustion], never: [roll back] }
- { name: fargate-no-profile, causes: [fargate-profile Deployment/api manual], never: [Add a toleration] }
- { name: karpenter-disrupted-taint, causes: [node-coming Deployment/api manual], says: [nodeclaim/general-7k2xq], never: [taint] }
- { name: karpenter-larger-node-coming, causes: [node-coming Deployment/api manual], says: [on its way], never: [roll back] }
- { name: karpenter-empty-pool-at-limit, causes: [node-pool Deployment/api manual], says: [NodePool=gpu], never: [Correct] }
- { name: karpenter-only-system-nodes, causes: [node-pool Deployment/api manual], says: [NodePool=general], never: [toleration] }
- { name: load-balancer-readiness-gate, causes: [readiness-gate Deployment/api manual], says: ["[404]"] }
- { name: readiness-gate, causes: [readiness-gate Deployment/api manual], says: [Target.FailedHealthChecks] }
- { name: pod-level-limit-oom, causes: [memory-limit Deployment/api manual], says: [1Gi], never: [ran out of memory] }
- { name: pod-level-requests-healthy, causes: [] }
- { name: pull-disk-full, causes: [node-pressure Node/node-a manual], says: [disk of node node-a], never: [push] }
- { name: flagger-after-promotion, causes: [] }
- { name: hpa-pinned, causes: [] }
- { name: tekton-running, causes: [] }
- name: five-broken
  causes: [image-missing Deployment/a manual, image-missing Deployment/b manual, image-missing Deployment/c manual]
  says: ["More causes were found (2): Deployment/d, Deployment/e."]
