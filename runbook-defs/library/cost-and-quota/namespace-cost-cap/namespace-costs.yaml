block: namespace-costs
title: Read what namespaces cost by the metrics of Kubecost or OpenCost
summary: CPU, memory and GPUs, in their currency for a day at the present rate. Volumes and traffic are not counted.
parameters:
  namespace: { type: string, description: Only this one; empty for the five that have risen most }
  before: { type: duration, description: How long ago the cost was normal }
steps:
  - set:
      cost: >-
        "24 * sum by (namespace) (" + [["cpu_allocation", "cpu", "1"], ["gpu_allocation", "gpu", "1"],
        ["memory_allocation_bytes", "ram", "2^30"]].map(r, "label_replace(max by (namespace, pod, container, node) (container_" + r[0]
        + "{namespace=~'" + listed(params.namespace, ".+") + "'}#) / " + r[2] + " * on (node) group_left () max by (node) (node_" + r[1]
        + "_hourly_cost#), 'of', '" + r[1] + "', '', '')").join(" or ") + ")"
  - set: { present: 'vars.cost.replace("#", "")', usual: 'vars.cost.replace("#", " offset " + string(params.before.getSeconds()) + "s")' }
  - id: rise
    action: prometheus.query
    with: { query: "sort_desc(topk(5, ${vars.present} - ${vars.usual} or ${vars.present}))" }
    keep:
      measured: result.found
      most: result.value
      each: 'result.samples.filter(s, s.value >= 1.0).map(s, s.labels[?"namespace"].orValue("") + " +" + string(int(s.value)))'
outputs:
  measured: steps.rise.measured
  most: steps.rise.most
  rises: steps.rise.each
