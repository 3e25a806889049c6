# Prometheus rules for the clusters that Tasuki looks after. Public rules for these failures drop the
# labels that say where the failure is; these keep them, so that shipped runbooks can start.
# A rule whose metrics are not scraped never fires. Adjust the thresholds to your traffic.
# If several jobs or replicas scrape one proxy, the recorded rates count only one of them.
groups:
  # "workload" is the Service that was called (Istio), or the Deployment that answered (Linkerd).
  # Istio's are counted by the caller's proxy, which also sees requests that reached no pod.
  # A failed gRPC call has HTTP status 200, so the gRPC statuses of server errors count too.
  - name: tasuki-istio
    rules:
      - record: namespace_workload_code:istio_requests:rate5m
        expr: |
          sum by (cluster, namespace, workload, response_code, grpc_response_status) (
            label_replace(label_replace(
              max by (cluster, destination_service_namespace, destination_service_name, response_code, grpc_response_status, host) (
                sum by (cluster, destination_service_namespace, destination_service_name, response_code, grpc_response_status, host,
                    job, service, endpoint, metrics_path, prometheus, prometheus_replica, replica) (
                  label_replace(rate(istio_requests_total{reporter="source", destination_service_namespace!="unknown"}[5m]),
                    "host", "$1", "instance", "(.*?)(?::[0-9]+)?"))),
              "namespace", "$1", "destination_service_namespace", "(.*)"),
              "workload", "$1", "destination_service_name", "(.*)"))
      - alert: TasukiMeshHighErrorRate
        expr: |
          sum by (cluster, namespace, workload) (namespace_workload_code:istio_requests:rate5m{response_code=~"5.."}
              or namespace_workload_code:istio_requests:rate5m{grpc_response_status=~"2|4|12|13|14|15"})
            / sum by (cluster, namespace, workload) (namespace_workload_code:istio_requests:rate5m) > 0.05
          and sum by (cluster, namespace, workload) (namespace_workload_code:istio_requests:rate5m) > 0.1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests to {{ $labels.namespace }}/{{ $labels.workload }} fail"
          summary_ja: "{{ $labels.namespace }}/{{ $labels.workload }} へのリクエストの {{ $value | humanizePercentage }} が失敗しています"
      - alert: TasukiMeshAccessDenied
        expr: |
          sum by (cluster, namespace, workload) (namespace_workload_code:istio_requests:rate5m{response_code="403"})
            / sum by (cluster, namespace, workload) (namespace_workload_code:istio_requests:rate5m) > 0.25
          and sum by (cluster, namespace, workload) (namespace_workload_code:istio_requests:rate5m) > 0.1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests to {{ $labels.namespace }}/{{ $labels.workload }} are denied"
          summary_ja: "{{ $labels.namespace }}/{{ $labels.workload }} へのリクエストの {{ $value | humanizePercentage }} が拒否されています"
      - alert: TasukiMeshHighLatency
        expr: |
          histogram_quantile(0.99, sum by (cluster, namespace, workload, le) (
            label_replace(label_replace(
              sum by (cluster, destination_service_namespace, destination_service_name, le) (
                rate(istio_request_duration_milliseconds_bucket{reporter="source", destination_service_namespace!="unknown"}[5m])),
              "namespace", "$1", "destination_service_namespace", "(.*)"),
              "workload", "$1", "destination_service_name", "(.*)"))) / 1000 > 2
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The slowest 1% of the requests to {{ $labels.namespace }}/{{ $labels.workload }} take over {{ $value | humanizeDuration }}"
          summary_ja: "{{ $labels.namespace }}/{{ $labels.workload }} へのリクエストの 99 パーセンタイルが {{ $value | humanizeDuration }} です"

  - name: tasuki-linkerd
    rules:
      - record: namespace_workload_classification:linkerd_responses:rate5m
        expr: |
          sum by (cluster, namespace, workload, classification) (
            label_replace(
              max by (cluster, namespace, deployment, classification, host) (
                sum by (cluster, namespace, deployment, classification, host,
                    job, service, endpoint, metrics_path, prometheus, prometheus_replica, replica) (
                  label_replace(rate(response_total{direction="inbound", deployment!=""}[5m]),
                    "host", "$1", "instance", "(.*?)(?::[0-9]+)?"))),
              "workload", "$1", "deployment", "(.*)"))
      - alert: TasukiMeshHighErrorRate
        expr: |
          sum by (cluster, namespace, workload) (namespace_workload_classification:linkerd_responses:rate5m{classification="failure"})
            / sum by (cluster, namespace, workload) (namespace_workload_classification:linkerd_responses:rate5m) > 0.05
          and sum by (cluster, namespace, workload) (namespace_workload_classification:linkerd_responses:rate5m) > 0.1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests to {{ $labels.namespace }}/{{ $labels.workload }} fail"
          summary_ja: "{{ $labels.namespace }}/{{ $labels.workload }} へのリクエストの {{ $value | humanizePercentage }} が失敗しています"

  # Scrape port 61678 of the aws-node pods. kube-state-metrics says which node each runs on.
  # A pod or two may wait while an interface is attached; failures for 5 minutes mean that none can be.
  - name: tasuki-vpc-cni
    rules:
      - alert: TasukiVpcCniAddressesLow
        expr: |
          sum by (cluster, node) (
            sum by (cluster, namespace, pod) (increase(awscni_no_available_ip_addresses[3m]))
              * on (cluster, namespace, pod) group_left (node) max by (cluster, namespace, pod, node) (kube_pod_info{node!=""})) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Pods on {{ $labels.node }} get no IP address"
          summary_ja: "{{ $labels.node }} の Pod に IP アドレスを割り当てられません"
