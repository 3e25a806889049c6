block: incident-probes-apps
title: Quick probes of releases, the mesh, jobs and add-ons
parameters:
  category: { type: string, max: 20, description: One of the 14 categories or all }
  service: { type: string, max: 100, description: The service that is suspected }
  namespace: { type: string, default: "", max: 63, description: Its namespace }
limits:
  meshErrorPercent: { type: number, default: 5, min: 0.1, max: 100,
                      description: The error rate in percent above which a service of the mesh is a finding }
steps:
  - on-failure: continue
    parallel:
      - id: deployments
        title: Which releases have not rolled out?
        when: params.category in ["all", "ci-cd", "service-mesh"]
        action: kubernetes.list
        with: { kind: Deployment, limit: 5000 }
        keep:
          stuck: take(result.items.filter(d, !d.paused && d.updatedReplicas < d.replicas), 1)
          meshDown: take(result.items.filter(d, d.namespace in ["istio-system", "linkerd"] && d.readyReplicas < d.replicas), 1)
          homes: >-                       # the namespaces in which a Deployment has the service's name
            result.items.filter(d, d.name == params.service && params.namespace in ["", d.namespace]).map(d, d.namespace)
        timeout: 1m
      - id: mesh
        title: Which service in the mesh returns the most errors?
        when: params.category in ["all", "service-mesh"]
        action: prometheus.query
        with:
          query: >-
            topk(1, sum by (destination_service_namespace, destination_service_name)
            (rate(istio_requests_total{reporter="source",response_code=~"5.."}[5m])
            or rate(istio_requests_total{reporter="source",grpc_response_status=~"2|4|12|13|14|15"}[5m]))
            / sum by (destination_service_namespace, destination_service_name)
            (rate(istio_requests_total{reporter="source"}[5m])) > ${limits.meshErrorPercent} / 100)
        keep:
          worst: result.samples.filter(s, "destination_service_name" in s.labels && "destination_service_namespace" in s.labels)
        timeout: 1m
      - id: jobs
        title: Which Jobs have failed within a day?
        when: params.category in ["all", "batch"]
        action: kubernetes.symptoms
        with: { of: jobs }
        timeout: 1m
      - id: eks
        title: What health does EKS report for the cluster?
        when: params.category in ["all", "versions", "audit-trail"] && target.eks != ""
        action: aws.call
        with: { service: eks, operation: DescribeCluster, params: { name: "${target.eks}" } }
        keep:
          healthy: result.cluster.status == "ACTIVE" && size(result.cluster.health.issues) == 0
          summary: (["EKS", result.cluster.version, result.cluster.status] + result.cluster.health.issues.map(i, i.code)).join(" ")
          silent: '!result.cluster.logging.clusterLogging.exists(l, l.enabled && "audit" in l.types)'
        timeout: 1m
      - when: params.category in ["all", "versions"] && target.eks != ""
        steps:
          - id: addons
            title: Which add-ons are there?
            action: aws.call
            with: { service: eks, operation: ListAddons, params: { clusterName: "${target.eks}" } }
            keep: { names: "take(result.addons, 40)", cut: result.truncated || size(result.addons) > 40 }
            timeout: 1m
          - id: each
            title: Are the add-ons active?
            foreach: { in: "steps.addons.names.orValue([])", as: name, at-most: 20 }
            steps:
              - id: addon
                title: Is the add-on ${name} active?
                action: aws.call
                with: { service: eks, operation: DescribeAddon, params: { clusterName: "${target.eks}", addonName: "${name}" } }
                keep: { status: result.addon.status }
                timeout: 1m
  - set:
      stuck: steps.deployments.stuck.orValue([])
      homes: steps.deployments.homes.orValue([])
      allAddonsRead: '!steps.addons.cut.orValue(false) && steps.each.orValue([]).all(a, a.steps.addon.status.hasValue())'
      failing: >-
        steps.mesh.worst.orValue([]).map(s, {"namespace": s.labels["destination_service_namespace"],
        "service": s.labels["destination_service_name"], "percent": string(int(s.value * 100.0))})
  - set:                                  # each hit is [finding, runbook with its parameters]
      rollouts: >-
        vars.stuck.map(d, [fill("Rollout {0}/{1} {2}/{3}", d.namespace, d.name, d.updatedReplicas, d.replicas),
        fill("release-rollback namespace={0} workload=Deployment/{1}", d.namespace, d.name)])
      meshPlane: >-
        steps.deployments.meshDown.orValue([]).map(d, [fill("Mesh NotReady {0}/{1}", d.namespace, d.name),
        fill("pod-crashloop-recover namespace={0} workload=Deployment/{1}", d.namespace, d.name)])
      meshErrors: >-
        vars.failing.map(s, [fill("Mesh 5xx {0}% ({1})", s.percent, s.service),
        fill("mesh-traffic-recover namespace={0} service={1}", s.namespace, s.service)])
      cluster: 'steps.eks.healthy.orValue(true) ? [] : [[steps.eks.summary.orValue(""), "eks-api-unreachable"]]'
      addons: >-
        steps.each.orValue([]).filter(a, a.steps.addon.status.orValue("ACTIVE") != "ACTIVE")
        .map(a, [fill("Add-on {0} {1}", a.item, a.steps.addon.status.orValue("")), "eks-addon-recover addon=" + a.item])
      jobs: steps.jobs.symptoms.orValue([]).map(s, [s.summary, fill("batch-rerun namespace={0} job={1}", s.namespace, s.name)])
      auditLog: 'params.category == "audit-trail" && steps.eks.silent.orValue(false) ? [["EKS audit log OFF", "k8s-audit-falco-restore"]] : []'
  - set:
      states: >-
        {"Deployment": state.deployments, "Mesh": state.mesh, "Job": state.jobs, "EKS": state.eks,
        "Add-on": vars.allAddonsRead ? state.addons : "failed"}
outputs:
  hits: vars.rollouts + vars.meshPlane + vars.meshErrors + vars.cluster + vars.addons + vars.jobs + vars.auditLog
  known: >-                               # only where the name leaves no doubt
    size(vars.homes) != 1 ? [] : ["namespace=" + vars.homes[0], "workload=Deployment/" + params.service, "service=" + params.service]
  unread: vars.states.filter(name, vars.states[name] in ["failed", "timed-out"])
