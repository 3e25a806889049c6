# promtool test rules cluster.rules.test.yml
rule_files: [cluster.rules.yml]
evaluation_interval: 1m

tests:
  - name: Istio's alerts name the Service that was called, not the pod that was scraped
    interval: 1m
    input_series:
      - series: 'istio_requests_total{reporter="source", namespace="front", pod="web-1", destination_service_namespace="shop", destination_service_name="api", response_code="200"}'
        values: "0+240x20"
      - series: 'istio_requests_total{reporter="source", namespace="front", pod="web-1", destination_service_namespace="shop", destination_service_name="api", response_code="503"}'
        values: "0+60x20"
      - series: 'istio_requests_total{reporter="source", namespace="front", pod="web-1", destination_service_namespace="shop", destination_service_name="api", response_code="403"}'
        values: "0+300x20"
      - series: 'istio_requests_total{reporter="destination", namespace="shop", pod="api-1", destination_service_namespace="shop", destination_service_name="api", response_code="200"}'
        values: "0+240x20"
      - series: 'istio_requests_total{reporter="source", namespace="front", pod="web-1", destination_service_namespace="shop", destination_service_name="seldom-called", response_code="500"}'
        values: "0+1x20"
      - series: 'istio_requests_total{reporter="source", namespace="front", pod="web-1", destination_service_namespace="unknown", destination_service_name="PassthroughCluster", response_code="503"}'
        values: "0+600x20"
    alert_rule_test:
      - { alertname: TasukiMeshHighErrorRate, eval_time: 4m, exp_alerts: [] }
      - alertname: TasukiMeshHighErrorRate
        eval_time: 15m
        exp_alerts:
          - exp_labels: { severity: warning, namespace: shop, workload: api }
            exp_annotations: { summary: 10% of the requests to shop/api fail, summary_ja: shop/api へのリクエストの 10% が失敗しています }
      - alertname: TasukiMeshAccessDenied
        eval_time: 15m
        exp_alerts:
          - exp_labels: { severity: warning, namespace: shop, workload: api }
            exp_annotations: { summary: 50% of the requests to shop/api are denied, summary_ja: shop/api へのリクエストの 50% が拒否されています }

  - name: two proxies reach the floor of requests together, but two scrapes of one do not
    interval: 1m
    input_series:
      - series: 'istio_requests_total{reporter="source", destination_service_namespace="shop", destination_service_name="quiet", response_code="503", job="a", instance="10.0.0.1:15020"}'
        values: "0+4x20"
      - series: 'response_total{direction="inbound", namespace="bank", deployment="quiet", classification="failure", job="a", instance="10.0.0.1:15020"}'
        values: "0+4x20"
      - series: 'istio_requests_total{reporter="source", destination_service_namespace="shop", destination_service_name="quiet", response_code="503", job="b", instance="10.0.0.1:15090"}'
        values: "0+4x20"
      - series: 'response_total{direction="inbound", namespace="bank", deployment="quiet", classification="failure", job="b", instance="10.0.0.1:15090"}'
        values: "0+4x20"
      - series: 'istio_requests_total{reporter="source", destination_service_namespace="shop", destination_service_name="busy", response_code="503", job="a", instance="10.0.0.1:15020"}'
        values: "0+4x20"
      - series: 'response_total{direction="inbound", namespace="bank", deployment="busy", classification="failure", job="a", instance="10.0.0.1:15020"}'
        values: "0+4x20"
      - series: 'istio_requests_total{reporter="source", destination_service_namespace="shop", destination_service_name="busy", response_code="503", job="b", instance="10.0.0.2:15020"}'
        values: "0+4x20"
      - series: 'response_total{direction="inbound", namespace="bank", deployment="busy", classification="failure", job="b", instance="10.0.0.2:15020"}'
        values: "0+4x20"
    alert_rule_test:
      - alertname: TasukiMeshHighErrorRate
        eval_time: 15m
        exp_alerts:
          - exp_labels: { severity: warning, namespace: shop, workload: busy }
            exp_annotations: { summary: 100% of the requests to shop/busy fail, summary_ja: shop/busy へのリクエストの 100% が失敗しています }
          - exp_labels: { severity: warning, namespace: bank, workload: busy }
            exp_annotations: { summary: 100% of the requests to bank/busy fail, summary_ja: bank/busy へのリクエストの 100% が失敗しています }

  - name: a gRPC call counts as failed once, and only if the server is at fault
    interval: 1m
    input_series:
      - series: 'istio_requests_total{reporter="source", destination_service_namespace="shop", destination_service_name="api", response_code="200", grpc_response_status="5"}'
        values: "0+480x20"
      - series: 'istio_requests_total{reporter="source", destination_service_namespace="shop", destination_service_name="api", response_code="200", grpc_response_status="13"}'
        values: "0+60x20"
      - series: 'istio_requests_total{reporter="source", destination_service_namespace="shop", destination_service_name="api", response_code="503", grpc_response_status="14"}'
        values: "0+60x20"
    alert_rule_test:
      - alertname: TasukiMeshHighErrorRate
        eval_time: 15m
        exp_alerts:
          - exp_labels: { severity: warning, namespace: shop, workload: api }
            exp_annotations: { summary: 20% of the requests to shop/api fail, summary_ja: shop/api へのリクエストの 20% が失敗しています }

  - name: only the slow Service alerts
    interval: 1m
    input_series:
      - series: 'istio_request_duration_milliseconds_bucket{reporter="source", destination_service_namespace="shop", destination_service_name="api", le="5000"}'
        values: "0+30x20"
      - series: 'istio_request_duration_milliseconds_bucket{reporter="source", destination_service_namespace="shop", destination_service_name="api", le="+Inf"}'
        values: "0+60x20"
      - series: 'istio_request_duration_milliseconds_bucket{reporter="source", destination_service_namespace="shop", destination_service_name="cart", le="100"}'
        values: "0+60x20"
      - series: 'istio_request_duration_milliseconds_bucket{reporter="source", destination_service_namespace="shop", destination_service_name="cart", le="+Inf"}'
        values: "0+60x20"
    alert_rule_test:
      - alertname: TasukiMeshHighLatency
        eval_time: 15m
        exp_alerts:
          - exp_labels: { severity: warning, namespace: shop, workload: api }
            exp_annotations: { summary: The slowest 1% of the requests to shop/api take over 5s, summary_ja: shop/api へのリクエストの 99 パーセンタイルが 5s です }

  - name: Linkerd's alert names the Deployment that fails, not its caller
    interval: 1m
    input_series:
      - series: 'response_total{direction="inbound", cluster="prod-a", namespace="shop", deployment="api", classification="success"}'
        values: "0+240x20"
      - series: 'response_total{direction="inbound", cluster="prod-a", namespace="shop", deployment="api", classification="failure"}'
        values: "0+60x20"
      - series: 'response_total{direction="outbound", cluster="prod-a", namespace="front", deployment="web", classification="failure"}'
        values: "0+60x20"
    alert_rule_test:
      - alertname: TasukiMeshHighErrorRate
        eval_time: 15m
        exp_alerts:
          - exp_labels: { severity: warning, cluster: prod-a, namespace: shop, workload: api }
            exp_annotations: { summary: 20% of the requests to shop/api fail, summary_ja: shop/api へのリクエストの 20% が失敗しています }

  - name: a node whose pods keep getting no address alerts, and one that waited for an interface does not
    interval: 1m
    input_series:
      - series: 'awscni_no_available_ip_addresses{namespace="kube-system", pod="aws-node-a", instance="10.0.1.17:61678"}'
        values: "0+4x20"
      - series: 'awscni_no_available_ip_addresses{namespace="kube-system", pod="aws-node-b", instance="10.0.2.9:61678"}'
        values: "0+0x11 3+0x8"
      - series: 'kube_pod_info{namespace="kube-system", pod="aws-node-a", node="ip-10-0-1-17"}'
        values: "1+0x20"
      - series: 'kube_pod_info{namespace="kube-system", pod="aws-node-b", node="ip-10-0-2-9"}'
        values: "1+0x20"
    alert_rule_test:
      - alertname: TasukiVpcCniAddressesLow
        eval_time: 18m
        exp_alerts:
          - exp_labels: { severity: warning, node: ip-10-0-1-17 }
            exp_annotations: { summary: Pods on ip-10-0-1-17 get no IP address, summary_ja: ip-10-0-1-17 の Pod に IP アドレスを割り当てられません }
