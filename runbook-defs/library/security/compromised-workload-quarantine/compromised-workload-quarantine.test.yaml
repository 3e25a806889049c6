test: compromised-workload-quarantine
given:
  target: { name: prod-a, region: ap-northeast-1 }
  params: { namespace: shop, pod: api-1 }
  answers:
    kubernetes.pod-path: { pod: api-1, addresses: ["10.96.0.1:443"] }
    pod: { uid: 0b7a4f9e-6a0e, nodeName: n1, serviceAccount: api, owner: ReplicaSet/api, images: [api] }
    pod-not-quarantined/suspect: {}
    spec: { secrets: [db, tls] }
    agents: { items: [{ name: kube-proxy, readyReplicas: 3 }, { name: calico-node, readyReplicas: 3 }] }
    vpcCni: { error: not-found }
    irsa: {}
    podIdentity: { error: denied }
    roles: { items: [{ role: Role/edit, subjects: [ServiceAccount/shop/api] }, { role: Role/other }] }
    clusterRoles: {}
    peers:
      items:
        - { name: api-1, ready: true, phase: Running, owner: ReplicaSet/api, images: [api] }
        - { name: api-2, ready: true, phase: Running, owner: ReplicaSet/api, images: [api] }
        - { name: web-1, ready: true, phase: Running, owner: ReplicaSet/web, images: [web] }
    hunt: { items: [{ namespace: shop, images: [api] }, { namespace: blog, images: [web] }] }
    quarantine: { policy: tasuki-quarantine-pod-0b7a4f9e }
    held: { items: [{ name: api-1 }, { name: api-2 }] }
    crashLog: { containers: [{ text: "starting\npanic: no DATABASE_URL\n" }] }
    log: {}
    manifest: { metadata: { uid: u1 } }
    events: {}

cases:
  - name: GuardDuty reports an escape
    alert: { source: guardduty, name: "PrivilegeEscalation:Runtime/RuncContainerEscape", cluster: prod-a,
      labels: { namespace: shop, pod: api-1 } }
    expect: { starts: { target: prod-a, start: propose, params: { pod: api-1, escaped: true } } }

  - name: GuardDuty reports an attack sequence
    alert: { source: guardduty, name: "AttackSequence:EKS/CompromisedCluster", cluster: prod-a, labels: { namespace: shop, pod: api-1 } }
    expect: { starts: { target: prod-a, start: propose, params: { pod: api-1, escaped: false } } }

  - name: Falco reports a shell
    alert: { source: falco, name: Terminal shell in container, cluster: prod-a, labels: { namespace: shop, pod: api-1 } }
    expect: { starts: { target: prod-a, start: propose, params: { pod: api-1, escaped: false } } }

  - name: diagnose says what the pod can reach
    mode: diagnose
    expect:
      outcome: done
      message: "Secrets: db, tls. Its roles: Role/edit, perhaps some that could not be read. Namespaces with its images: shop."
      ran: []

  - name: all pods of the image are quarantined, and responders are paged
    params: { scope: image, pager: csirt }
    responders:
      - { at: contain, by: hanako, approve: true }
      - { at: tested, by: hanako, answer: { blocked: true } }
    expect:
      outcome: done
      ran: [cordon, quarantine, tell/say, tell/page]
      inputs: { quarantine: { pods: [api-1, api-2], incident: pod-0b7a4f9e } }

  - name: a pod with ways around the policy is not called contained
    answers:
      spec: { nodeAccess: [hostNetwork, privileged], openPolicies: [dns] }
    responders:
      - { at: contain, by: hanako, approve: true }
    expect:
      outcome: handed-over
      message: "NOT contained: it shares the node's network, it is privileged, NetworkPolicy/dns still lets traffic through"
      inputs: { quarantine: { pods: [api-1] } }

  - name: a network that is not known to enforce policies contains nothing
    answers:
      agents: { items: [{ name: kube-proxy, readyReplicas: 3 }, { name: cilium }] }
    responders:
      - { at: contain, by: hanako, approve: true }
    expect: { outcome: handed-over, message: "NOT contained: NetworkPolicies are not known to be enforced" }

  - name: a network that cannot be read is not taken to enforce them
    answers:
      agents: { error: denied }
      vpcCni: { error: denied }
    responders:
      - { at: contain, by: hanako, approve: true }
    expect: { outcome: handed-over, message: "NOT contained: NetworkPolicies are not known to be enforced" }

  - name: the VPC CNI as EKS installs it contains nothing
    answers:
      agents: {}
      vpcCni: { spec: { template: { spec: { containers: [{ name: aws-node }, { name: aws-eks-nodeagent, args: [--enable-network-policy=false] }] } } } }
    responders:
      - { at: contain, by: hanako, approve: true }
    expect: { outcome: handed-over, message: "NOT contained: the VPC CNI enforces no NetworkPolicy" }

  - name: with policies switched on, the VPC CNI may ignore a pod without an owner
    answers:
      agents: {}
      vpcCni: { spec: { template: { spec: { containers: [{ name: aws-node }, { name: aws-eks-nodeagent, args: [--enable-network-policy=true] }] } } } }
    responders:
      - { at: contain, by: hanako, approve: true }
    expect: { outcome: handed-over, message: "NOT contained: the policy is not known to be enforced" }

  - name: the test finds a connection
    responders:
      - { at: contain, by: hanako, approve: true }
      - { at: tested, by: hanako, answer: { blocked: false } }
    expect: { outcome: handed-over, message: "NOT contained: the test found a connection" }

  - name: nobody tests it
    responders:
      - { at: contain, by: hanako, approve: true }
      - { at: tested, silent: true }
    expect: { outcome: handed-over, message: "NOT contained: nobody has tested it" }

  - name: an undo releases the pods only on a further order
    answers:
      held: { error: denied }
    responders:
      - { at: contain, by: hanako, approve: true }
      - { at: held, by: taro, choose: undo, reason: it did not help }
      - { at: quarantine/undo, by: taro, choose: retry }
    expect:
      outcome: failed
      undone: [quarantine, cordon]
      inputs: { quarantine/undo: { pods: [api-1] }, cordon/undo: { node: n1 } }

  - name: nothing is changed without evidence
    answers:
      sealed: { error: denied }
    responders:
      - { at: sealed, by: taro, choose: undo, reason: it did not help }
    expect: { outcome: failed, ran: [], asked: [] }

  - name: a system namespace is refused
    params: { namespace: kube-system }
    expect: { outcome: refused, message: "The cluster depends", ran: [] }

  - name: another run quarantines the pod before approval
    answers:
      pod-not-quarantined/suspect: [{}, { labels: { tasuki.dev/quarantine: INC-1 } }]
    responders:
      - { at: contain, by: hanako, approve: true }
    expect: { outcome: no-action, message: "in quarantine already", ran: [] }

  - name: more than 20 pods are too many for one approval request
    params: { scope: image }
    answers:
      peers:
        items:
          - { name: api-2, phase: Running, images: [api] }
          - { name: api-3, phase: Running, images: [api] }
          - { name: api-4, phase: Running, images: [api] }
          - { name: api-5, phase: Running, images: [api] }
          - { name: api-6, phase: Running, images: [api] }
          - { name: api-7, phase: Running, images: [api] }
          - { name: api-8, phase: Running, images: [api] }
          - { name: api-9, phase: Running, images: [api] }
          - { name: api-10, phase: Running, images: [api] }
          - { name: api-11, phase: Running, images: [api] }
          - { name: api-12, phase: Running, images: [api] }
          - { name: api-13, phase: Running, images: [api] }
          - { name: api-14, phase: Running, images: [api] }
          - { name: api-15, phase: Running, images: [api] }
          - { name: api-16, phase: Running, images: [api] }
          - { name: api-17, phase: Running, images: [api] }
          - { name: api-18, phase: Running, images: [api] }
          - { name: api-19, phase: Running, images: [api] }
          - { name: api-20, phase: Running, images: [api] }
          - { name: api-21, phase: Running, images: [api] }
    expect: { outcome: refused, ran: [], message: "21 pods match" }

  - name: any other rule of Falco about a pod proposes it
    alert: { source: falco, name: Read sensitive file untrusted, cluster: prod-a, labels: { source: syscall, namespace: shop, pod: web-1 } }
    expect: { starts: { start: propose, params: { namespace: shop, pod: web-1 } } }

  - name: a connection that worked and now fails proves it, whatever the network is called
    answers:
      kubernetes.pod-path: { pod: api-1, addresses: ["10.96.0.1:443"], testable: true }
      kubernetes.connect: { open: ["10.96.0.1:443"] }
      later.0/again/connect: { closed: ["10.96.0.1:443"] }
      agents: {}
    responders: [{ at: contain, by: hanako, approve: true }]
    expect: { outcome: done, message: connections that worked before fail now }

  - name: a connection that still works refutes it
    answers:
      kubernetes.pod-path: { pod: api-1, addresses: ["10.96.0.1:443"], testable: true }
      kubernetes.connect: { open: ["10.96.0.1:443"] }
    responders: [{ at: contain, by: hanako, approve: true }]
    expect: { outcome: handed-over, message: "NOT contained: api-1 can still connect" }

  - name: a connection that failed before proves nothing
    answers:
      kubernetes.pod-path: { pod: api-1, addresses: ["10.96.0.1:443"], testable: true }
      kubernetes.connect: { closed: ["10.96.0.1:443"] }
    responders: [{ at: contain, by: hanako, approve: true }, { at: tested, silent: true }]
    expect: { outcome: handed-over, message: nobody has tested it }

  - name: a test that cannot run afterwards proves nothing
    answers:
      kubernetes.pod-path: { pod: api-1, addresses: ["10.96.0.1:443"], testable: true }
      kubernetes.connect: { open: ["10.96.0.1:443"] }
      later.0/again/connect: { error: invalid }
    responders: [{ at: contain, by: hanako, approve: true }, { at: tested, silent: true }]
    expect: { outcome: handed-over, message: nobody has tested it }

  - name: an earlier connection that stays open is left to a responder
    answers:
      kubernetes.pod-path: { pod: api-1, addresses: ["10.96.0.1:443"], testable: true }
      kubernetes.connect: { open: ["10.96.0.1:443"] }
      later.0/again/connect: { closed: ["10.96.0.1:443"], established: 1 }
    responders: [{ at: contain, by: hanako, approve: true }, { at: tested, silent: true }]
    expect: { outcome: handed-over, message: nobody has tested it }

  - name: every pod needs its proof
    params: { scope: owner }
    answers:
      kubernetes.pod-path: { pod: api-1, addresses: ["10.96.0.1:443"], testable: true }
      kubernetes.connect: { open: ["10.96.0.1:443"] }
      later.0/again/connect: { closed: ["10.96.0.1:443"] }
      earlier.1/baseline/connect: { closed: ["10.96.0.1:443"] }
    responders: [{ at: contain, by: hanako, approve: true }, { at: tested, silent: true }]
    expect: { outcome: handed-over, message: nobody has tested it }

  - name: the proof does not contain a privileged pod
    answers:
      kubernetes.pod-path: { pod: api-1, addresses: ["10.96.0.1:443"], testable: true }
      kubernetes.connect: { open: ["10.96.0.1:443"] }
      later.0/again/connect: { closed: ["10.96.0.1:443"] }
      spec: { nodeAccess: [privileged] }
    responders: [{ at: contain, by: hanako, approve: true }]
    expect: { outcome: handed-over, message: "NOT contained: it is privileged" }
