block: eks-upgrade-audit
title: Find what an upgrade would update, and what blocks it
parameters:
  version: { type: string, description: The Kubernetes version to reach }
  subnets: { type: list, of: string, description: Those of the control plane }
limits:
  freeAddresses: { type: int, default: 5, min: 5, max: 256,
                   description: The free addresses that each subnet of the control plane must have }
  kubeletSkew: { type: int, default: 3, min: 1, max: 3,
                 description: How many minor versions a kubelet may be behind after the upgrade }
steps:
  - id: insights                          # EKS renews them daily; they include calls of removed APIs
    action: aws.call
    with:
      service: eks
      operation: ListInsights
      complete: true
      params:
        clusterName: ${target.eks}
        filter: { categories: [UPGRADE_READINESS], kubernetesVersions: ["${params.version}"] }
    evidence: The upgrade insights of EKS
    keep:
      errors: result.insights.filter(i, i.insightStatus.status == "ERROR").map(i, i.name)
      warnings: >-
        size(result.insights) == 0 ? ["no upgrade insights yet"]
        : result.insights.filter(i, i.insightStatus.status in ["WARNING", "UNKNOWN"]).map(i, i.name)
  - id: subnets
    action: aws.call
    with: { service: ec2, operation: DescribeSubnets, params: { subnetIds: "${params.subnets}" } }
    keep: { full: "result.subnets.filter(s, s.availableIpAddressCount < limits.freeAddresses).map(s, s.subnetId)" }
  - id: nodes
    action: kubernetes.list
    with: { kind: Node, limit: 5000 }
    keep:
      tooOld: >-
        distinct(result.items.filter(n, n.kubeletMinor > 0 && n.kubeletMinor < int(params.version.split(".")[1]) - limits.kubeletSkew)
        .map(n, n.kubeletVersion))
  - id: budgets
    action: kubernetes.list
    with: { kind: PodDisruptionBudget, limit: 5000 }
    keep:
      tight: result.items.filter(b, b.expectedPods > 0 && b.disruptionsAllowed == 0).map(b, b.namespace + "/" + b.name)
  - id: addonNames
    action: aws.call
    with: { service: eks, operation: ListAddons, complete: true, params: { clusterName: "${target.eks}" } }
    keep: { ordered: 'distinct(["vpc-cni", "coredns", "kube-proxy"].filter(a, a in result.addons) + result.addons)' }
  - id: addons
    foreach: { in: steps.addonNames.ordered, as: name, at-most: 4 }
    steps:
      - id: installed
        action: aws.call
        with: { service: eks, operation: DescribeAddon, params: { clusterName: "${target.eks}", addonName: "${name}" } }
        keep: { version: result.addon.addonVersion }
      - id: offered
        action: aws.call
        with: { service: eks, operation: DescribeAddonVersions, complete: true,
                params: { addonName: "${name}", kubernetesVersion: "${params.version}" } }
        keep:                             # one that fits stays, since the default may be older than it
          fits: >-
            result.addons.exists(a, a.addonVersions.exists(v, v.addonVersion == steps.installed.version))
            && (name != "kube-proxy" || steps.installed.version.startsWith("v" + params.version + "."))
          version: >-
            flatten(result.addons.map(a, a.addonVersions)).filter(v, v.compatibilities.exists(c,
            c.defaultVersion && c.clusterVersion == params.version)).map(v, v.addonVersion)[?0].orValue("")
  - id: groupNames
    action: aws.call
    with: { service: eks, operation: ListNodegroups, complete: true, params: { clusterName: "${target.eks}" } }
  - id: groups
    foreach: { in: steps.groupNames.nodegroups, as: name, at-most: 4 }
    steps:
      - id: group
        action: aws.call
        with: { service: eks, operation: DescribeNodegroup,
                params: { clusterName: "${target.eks}", nodegroupName: "${name}" } }
        keep:                             # EKS has no images of Amazon Linux 2 after 1.32
          behind: result.nodegroup.version != params.version
          hasImage: >-
            result.nodegroup.amiType != "CUSTOM"
            && !(result.nodegroup.amiType.startsWith("AL2_") && int(params.version.split(".")[1]) > 32)
  - set:
      behind: steps.groups.filter(g, g.steps.group.behind.orValue(false))
      addons: >-
        steps.addons.filter(a, !a.steps.offered.fits.orValue(false)).map(a, {"name": a.item,
        "from": a.steps.installed.version.orValue(""), "to": a.steps.offered.version.orValue("")})
  - set:
      obstacles: >-
        translated(steps.subnets.full.map(s, fill("{0} has fewer than {1} free addresses", s, limits.freeAddresses))
        + steps.nodes.tooOld.map(v, fill("kubelet {0} is too old", v))
        + steps.budgets.tight.map(b, fill("PodDisruptionBudget {0} allows no eviction", b))
        + vars.addons.filter(a, a.to == "").map(a, fill("{0} {1} has no version that fits", a.name, a.from)))
outputs:
  addons: vars.addons
  groups: vars.behind.filter(g, g.steps.group.hasImage.orValue(false)).map(g, g.item)
  allGroups: steps.groupNames.nodegroups
  groupsByHand: vars.behind.filter(g, !g.steps.group.hasImage.orValue(false)).map(g, g.item)
  insightErrors: steps.insights.errors
  warnings: steps.insights.warnings
  obstacles: vars.obstacles.en
  obstaclesInWords: vars.obstacles
