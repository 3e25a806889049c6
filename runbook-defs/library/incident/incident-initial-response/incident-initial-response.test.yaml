test: incident-initial-response
given:
  target: { name: prod-a }
  params: { summary: Checkout fails, service: shop, category: storage }
  answers:
    probes/claims: { symptoms: [{ kind: claim-unbound, namespace: shop, name: data, summary: PVC Pending 1 }] }
    around/health: {}
    around/alerts: { names: [ShopErrors] }
    around/freeze: {}
    service: { found: true, tier: tier-1, users: all customers, partners: [Example Bank], runbooks: [db-failover] }
    fitting: { ids: [release-rollback] }
    open: { id: INC-2026-0142 }
    incident: { title: Checkout fails, severity: SEV1, project: ops, language: en }
    ticket: { id: OPS-1, url: "https://tracker.example/OPS-1" }

cases:
  - name: a critical alert of a service starts it
    alert: { name: ShopErrors, severity: critical, cluster: prod-a, labels: { service: shop, namespace: store, severity: critical },
      annotations: { summary: Checkout fails, tasuki_impact: some } }
    expect: { starts: { target: prod-a, start: execute, params: { summary: Checkout fails, namespace: store, impact: some, alertName: ShopErrors } } }

  - name: a critical alert needs no service, however its severity is written
    alert: { name: CheckoutDown, cluster: prod-a, labels: { severity: P1 }, annotations: { tasuki_impact: Most } }
    expect: { starts: { target: prod-a, start: execute, params: { summary: CheckoutDown, impact: most, alertSeverity: critical } } }

  - name: a critical alert names its workload and not the exporter
    alert: { name: KubernetesDaemonsetMisscheduled, cluster: prod-a,
      labels: { severity: critical, namespace: shop, daemonset: agent, job: kube-state-metrics, service: kube-state-metrics } }
    expect: { starts: { params: { namespace: shop, workload: DaemonSet/agent } } }

  - name: a critical alarm of CloudWatch starts it under its name
    alert: { source: cloudwatch, name: checkout-5xx-critical, severity: critical, account: "123456789012", annotations: { summary: Threshold Crossed } }
    expect: { starts: { target: "123456789012", params: { summary: checkout-5xx-critical, security: false } } }

  - name: a critical event of Falco pages the CSIRT too
    alert: { source: falco, name: Fileless execution via memfd_create, severity: critical, cluster: prod-a }
    expect: { starts: { params: { security: true } } }

  - name: a rule of Grafana without data is not taken for the failure that it watches for
    alert: { source: grafana, name: DatasourceNoData, cluster: prod-a, labels: { rulename: CheckoutErrors, service: shop, severity: critical },
      annotations: { summary: Checkout fails for most users, tasuki_impact: most } }
    expect: { starts: { params: { summary: "DatasourceNoData: CheckoutErrors", service: monitoring, impact: unknown, alertSeverity: high } } }

  - name: nor is a monitor of Datadog without data
    alert: { source: datadog, name: Many errors, severity: critical, cluster: prod-a, labels: { transition: No Data } }
    expect: { starts: { params: { summary: "No Data: Many errors", alertSeverity: high } } }

  - name: the warning threshold of a critical monitor of Datadog pages nobody
    alert: { source: datadog, name: Many errors, severity: critical, cluster: prod-a, labels: { transition: Warn } }
    expect: { starts: false }

  - name: a critical vulnerability pages nobody
    alert: { source: eventbridge, name: Inspector2 Finding, severity: critical, account: "123456789012", labels: { source: aws.inspector2 } }
    expect: { starts: false }

  - name: a warning pages nobody
    alert: { name: ShopSlow, severity: medium, cluster: prod-a, labels: { service: shop, severity: warning } }
    expect: { starts: false }

  - name: diagnose says who is affected and pages nobody
    mode: diagnose
    expect: { outcome: done, message: "most (Example Bank, all customers). Found: PVC Pending 1. Not probed: nothing. Matching runbooks: pvc-bind-and-mount-recover, db-failover, release-rollback", ran: [] }

  - name: the incident is opened with its ticket and first status update
    expect:
      outcome: done
      ran: [open, fact, news, ticket, link, diagnose]
      inputs:
        open: { impact: most, atLeast: SEV2 }
        ticket: { key: INC-2026-0142, project: ops, severity: sev1 }
        link: { text: "https://tracker.example/OPS-1" }

  - name: a service that the catalogue cannot tell counts as most users, and a dead tracker holds nothing
    answers:
      service: { error: denied }
      ticket: { error: denied }
      probes/claims: { error: denied }
      incident: { project: ops, severity: SEV1, language: ja }
    expect:
      outcome: done
      ran: [open, fact, news, diagnose]
      inputs:
        open: { impact: unknown, atLeast: SEV4 }
        fact: { text: "一次切り分けで検出: なし（正常とは限りません）。 点検できなかった項目: PVC。候補のランブック: release-rollback。" }

  - name: an incident that is joined keeps its status update and ticket
    answers:
      open: { id: INC-2026-0142, changed: false }
      incident: { project: ops, ticket: "https://tracker.example/OPS-1" }
    expect: { outcome: done, states: { fact: done, news: skipped, ticket: skipped } }

  - name: many unhealthy nodes are SEV2 though no user is affected, and one of them is diagnosed
    params: { category: node, impact: none }
    answers:
      probes/nodes: { total: 3, symptoms: [{ kind: node-not-ready, count: 2, name: n1, summary: Node NotReady 2/3 (n1) }] }
    expect:
      outcome: done
      message: Node NotReady 2/3 (n1)
      inputs:
        open: { impact: none, atLeast: SEV2 }
        diagnose: { candidates: [node-replace patience=5s node=n1, db-failover, release-rollback] }

  - name: a fifth of the nodes is not yet SEV2
    params: { category: node, impact: none }
    answers:
      probes/nodes: { total: 10, symptoms: [{ kind: node-not-ready, count: 2, name: n1, summary: Node NotReady 2/10 (n1) }] }
    expect: { outcome: done, inputs: { open: { atLeast: SEV4 } } }

  - name: an exporter that the catalogue does not know has the severity of its alert
    params: { service: kube-prometheus-stack-prometheus-node-exporter, alertName: NodeFilesystemSpaceFillingUp }
    answers: { incident-alert-fires/source: { firing: true }, service: { found: false } }
    expect: { outcome: done, inputs: { open: { impact: none, atLeast: SEV2, why: "impact: unknown, alert: critical" } } }

  - name: a rule without data is SEV3
    params: { service: monitoring, alertName: DatasourceError, alertSeverity: high }
    answers: { incident-alert-fires/source: { firing: true }, service: { found: false } }
    expect: { outcome: done, inputs: { open: { impact: none, atLeast: SEV3 } } }

  - name: an alert that says that most users are affected is SEV1 without a service
    params: { service: "", alertName: CheckoutDown, impact: most }
    answers: { incident-alert-fires/source: { firing: true } }
    expect: { outcome: done, inputs: { open: { impact: most, service: prod-a } } }

  - name: a tier is read however it is written
    answers: { service: { found: true, tier: Tier 1 } }
    expect: { outcome: done, inputs: { open: { impact: most, atLeast: SEV2 } } }

  - name: a tier that cannot be read is unknown, and not a low one
    answers: { service: { found: true, tier: gold } }
    expect: { outcome: done, inputs: { open: { impact: unknown } } }

  - name: an alert that Alertmanager does not list may fire elsewhere
    params: { alertName: ShopErrors }
    answers: { incident-alert-fires/source: { firing: false, unconfirmed: true } }
    expect: { outcome: done, states: { open: done } }

  - name: an alert that is over pages nobody
    params: { alertName: ShopErrors }
    answers:
      incident-alert-fires/source: { firing: false }
    expect: { outcome: no-action, ran: [] }

  - name: the incident stays when its triage is stopped
    answers:
      incident: { error: denied }
    responders:
      - { at: incident, by: hanako, choose: abort, reason: I go on by hand }
    expect: { outcome: aborted, ran: [open], undone: [] }

  - name: every category is probed, and each finding names the runbook that diagnoses it
    params: { category: all, service: checkout }
    target: { name: prod-a, eks: prod-a }
    answers:
      probes/api: { ok: false }
      probes/nodes: { total: 1 }
      probes/pods:
        symptoms:
          - { kind: crash-loop, namespace: shop, name: web-1, summary: Pod CrashLoopBackOff 1 (shop/web-1) }
          - { kind: image-pull, namespace: shop, name: web-2, summary: Pod ImagePullBackOff 1 (shop/web-2) }
          - { kind: unscheduled, namespace: mail, name: send-1, summary: Pod Pending 1 }
      probes/network: { symptoms: [{ kind: dns-down, summary: DNS/CNI NotReady 1 }] }
      deployments:
        items:
          - { namespace: shop, name: shop, replicas: 3, updatedReplicas: 1 }
          - { namespace: istio-system, name: istiod, replicas: 1, updatedReplicas: 1 }
      mesh: { samples: [{ labels: { destination_service_namespace: shop, destination_service_name: cart }, value: 0.5 }] }
      jobs: { symptoms: [{ kind: job-failed, namespace: shop, name: bill, summary: Pod Failed 1 (shop/Job/bill) }] }
      eks: { cluster: { status: ACTIVE } }
      addons: { addons: [vpc-cni] }
      addon: { addon: { status: DEGRADED } }
      databases: { dbInstances: [{ dbInstanceIdentifier: orders, dbInstanceStatus: storage-full }] }
      probes/account/alarms:
        alarms:
          - { namespace: AWS/ApiGateway, metric: 5XXError, resource: pay }
          - { namespace: AWS/Usage, metric: ResourceCount, resource: ec2 }
          - { namespace: Shop, metric: Orders }
      trails: { trailList: [] }
      recorders: { configurationRecordersStatus: [{ name: main }] }
      detectors: { detectorIds: [d1] }
      threats: { findingIds: [f1] }
    expect:
      outcome: done
      message: API NotReady, DNS/CNI NotReady 1, Pod CrashLoopBackOff 1 (shop/web-1), Pod ImagePullBackOff 1 (shop/web-2), Pod Pending 1
      inputs:
        diagnose:
          candidates: [eks-api-unreachable, cluster-dns-recover, pod-crashloop-recover namespace=shop workload=Pod/web-1,
            image-pull-recover namespace=shop workload=Pod/web-2, pod-pending-resolve namespace=mail,
            pvc-bind-and-mount-recover namespace=shop claim=data, release-rollback namespace=shop workload=Deployment/shop,
            pod-crashloop-recover namespace=istio-system workload=Deployment/istiod, mesh-traffic-recover namespace=shop service=cart,
            eks-addon-recover addon=vpc-cni, batch-rerun namespace=shop job=bill, db-failover kind=instance database=orders,
            cloud-audit-restore recorder=main, api-gateway-recover api=pay, quota-raise service=ec2, db-failover, release-rollback]

  - name: with every pod Ready the diagnosis names the cause, in the alert's namespace
    params: { category: pod, namespace: store, service: frontend }
    answers:
      probes/pods: {}
      probes/why: { finding: { en: Service/api selects no pod. }, causes: [{ kind: service-selector, object: Service/api, related: true }] }
    expect:
      outcome: done
      message: "Found: Service/api (service-selector). Service/api selects no pod."
      inputs:
        cause: { text: Service/api selects no pod. }
        diagnose: { known: [namespace=store], candidates: [workload-diagnose namespace=store workload=Service/frontend, db-failover, release-rollback] }

  - name: the alert of a probe keeps its namespace and gives its URL
    alert: { name: BlackboxProbeFailed, cluster: prod-a, labels: { severity: critical, job: blackbox, namespace: shop, instance: "http://web.store/" } }
    expect: { starts: { params: { namespace: shop, url: "http://web.store/" } } }

  - name: the diagnosis of an alert ends with the cause and its fix, whatever else could not be read
    mode: diagnose
    requester: "alert:main"
    params: { category: pod, namespace: shop, url: "http://web.store/", alertName: BlackboxProbeFailed }
    answers:
      probes/pods: { error: denied }
      fitting: { error: denied }
      probes/backend: { namespace: store, workload: Service/web }
      probes/why:
        finding: { en: Service/api selects no pod. }
        causes:
          - { kind: service-selector, namespace: store, object: Service/api, related: true, fix: { action: set-field, namespace: store,
              object: Service/api, field: /spec/selector, known: true, title: { en: Restore the selector of Service/api } } }
    expect:
      outcome: handed-over
      message: >-
        Service/api selects no pod. The triage found: Service/api (service-selector). No incident was opened, and nobody was paged.
        2 checks could not be made.
      inputs: { probes/why: { namespace: store, of: Service/web } }
      proposes: { runbook: workload-diagnose, title: Restore the selector of Service/api }

  - name: requests that fail for no known cause are found
    params: { category: pod, namespace: store, service: frontend }
    answers:
      probes/pods: {}
      probes/why: { finding: { en: POST /cart has answered 500. }, harmed: true }
    expect:
      outcome: done
      message: "Found: Namespace/store (errors). POST /cart has answered 500."
      inputs:
        cause: { text: POST /cart has answered 500. }
        diagnose: { known: [namespace=store], candidates: [workload-diagnose namespace=store workload=Service/frontend, db-failover, release-rollback] }

  - name: a pod of another namespace is not blamed, and finding nothing is not an all-clear
    params: { category: ci-cd }
    answers:
      probes/pods: { symptoms: [{ kind: crash-loop, namespace: mail, name: send-1, summary: Pod CrashLoopBackOff 1 (mail/send-1) }] }
      deployments: { items: [{ namespace: store, name: shop, replicas: 1, updatedReplicas: 1 }] }
      probes/why: { finding: { en: No cause was found. } }
    expect:
      outcome: done
      message: "Found: nothing, which is not an all-clear. No cause was found."
      inputs: { diagnose: { known: [namespace=store, workload=Deployment/shop, service=shop], candidates: [db-failover, release-rollback] } }

  - name: a diagnosis that fails is named, and the pods of its namespace still count
    mode: diagnose
    params: { category: pod, namespace: store }
    answers:
      probes/pods: { symptoms: [{ kind: crash-loop, namespace: store, name: web-1, summary: Pod CrashLoopBackOff 1 (store/web-1) }] }
      probes/why: { error: denied }
    expect: { outcome: done, message: "Pod CrashLoopBackOff 1 (store/web-1). Not probed: Workload." }

  - name: a trail that was just stopped is SEV2 though no user is affected
    params: { category: audit-trail, impact: none }
    target: { name: prod-a, eks: prod-a }
    answers:
      eks: { cluster: { status: ACTIVE } }
      trails: { trailList: [{ trailARN: "arn:aws:cloudtrail:ap-northeast-1:123456789012:trail/main" }] }
      trail: { isLogging: false, stopLoggingTime: now-5m }
      recorders: { error: denied }
    expect:
      outcome: done
      message: EKS audit log OFF, CloudTrail main STOPPED
      inputs: { open: { atLeast: SEV2 } }
  - name: lists that were cut are not probed, and planned work on a database is no finding
    mode: diagnose
    params: { category: database }
    answers:
      databases: { truncated: true, dbInstances: [{ dbInstanceIdentifier: new, dbInstanceStatus: creating }] }
      probes/account/alarms: { truncated: true }
    expect: { message: "Found: nothing, which is not an all-clear. Not probed: CloudWatch, RDS." }

  - name: an alarm without a runbook is a finding, and more than five are counted
    mode: diagnose
    params: { category: all, service: "" }
    answers:
      probes/api: { ok: true }
      kubernetes.symptoms: {}
      probes/claims: {}
      deployments: {}
      mesh: {}
      eks: { cluster: { status: ACTIVE } }
      addons: {}
      databases: {}
      probes/account/alarms:
        alarms:
          - { name: system-check, namespace: AWS/EC2, metric: StatusCheckFailed_System }
          - { name: shop-down }
          - { name: orders, namespace: Shop }
          - { name: carts, namespace: Shop }
          - { name: mails, namespace: Shop }
          - { name: bill-errors, namespace: AWS/Lambda, resource: bill }
      trails: { trailList: [{ trailARN: "arn:aws:cloudtrail:ap-northeast-1:123456789012:trail/main" }] }
      trail: { isLogging: true }
      recorders: {}
      detectors: { detectorIds: [d1] }
      threats: {}
    expect:
      message: >-
        Found: CloudWatch ALARM 6, Alarm bill-errors, Alarm system-check, Alarm shop-down, Alarm orders, Alarm carts.
        Not probed: nothing. Matching runbooks: lambda-failure-recover, release-rollback.

  - name: an account without a trail is a finding
    mode: diagnose
    params: { category: audit-trail }
    answers: { eks: { cluster: { status: ACTIVE, logging: { clusterLogging: [{ enabled: true, types: [audit] }] } } }, trails: {}, recorders: {} }
    expect: { message: "Found: CloudTrail NO TRAIL. Not probed: nothing." }

  - name: GuardDuty without a detector is not probed
    mode: diagnose
    params: { category: security }
    answers: { detectors: {} }
    expect: { message: "Found: nothing, which is not an all-clear. Not probed: GuardDuty." }
