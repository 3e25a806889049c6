groups:
  - name: nodes
    rules:
      - alert: KubeNodeNotReady
        expr: kube_node_status_condition{condition="Ready",status="true"} == 0
        annotations: { description: "{{ $labels.node }} is not ready." }
