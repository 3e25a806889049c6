# The Prometheus of RealMetricsIT. It scrapes the kubelets and the pods of the shops, and keeps its data on its node.
# Debian builds it without the discovery of Kubernetes, so it is given the nodes, and finds the pods by DNS.
apiVersion: v1
kind: List
items:
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: { name: prometheus }
    rules: [{ apiGroups: [""], resources: [nodes/metrics], verbs: [get] }]
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: { name: prometheus }
    roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: prometheus }
    subjects: [{ kind: ServiceAccount, namespace: monitoring, name: default }]
  - apiVersion: v1
    kind: ConfigMap
    metadata: { name: prometheus }
    data:
      prometheus.yml: |
        global: { scrape_interval: 5s, evaluation_interval: 5s }
        rule_files: [rules.yml]
        scrape_configs:
          - &kubelets
            job_name: kubelet
            scheme: https
            tls_config: { insecure_skip_verify: true }
            authorization: { credentials_file: /var/run/secrets/kubernetes.io/serviceaccount/token }
            static_configs: <kubelets>
          - { <<: *kubelets, job_name: cadvisor, metrics_path: /metrics/cadvisor }
          - { job_name: pods, dns_sd_configs: [{ names: <pods>, type: A, port: 8081, refresh_interval: 2s }] }
      rules.yml: |
        groups:
          - name: shops
            rules:
              - alert: HighRequestLatency
                expr: >-
                  histogram_quantile(0.9, sum by (namespace, deployment, le)
                  (rate(http_server_request_duration_seconds_bucket{deployment="api"}[30s]))) > 0.5
                for: 30s
                labels: { severity: warning }
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: prometheus }
    spec:
      strategy: { type: Recreate }
      selector: { matchLabels: { app: prometheus } }
      template:
        metadata: { labels: { app: prometheus } }
        spec:
          nodeName: <node>
          volumes:
            - { name: lib, hostPath: { path: /lib } }
            - { name: lib64, hostPath: { path: <lib64> } }
            - { name: program, hostPath: { path: <prometheus> } }
            - { name: data, hostPath: { path: /var/lib/prometheus, type: DirectoryOrCreate } }
            - { name: settings, configMap: { name: prometheus } }
          containers:
            - name: prometheus
              image: 127.0.0.1:5000/app:v1
              command: [/opt/prometheus, --config.file=/opt/settings/prometheus.yml, --storage.tsdb.path=/data]
              resources: { requests: { cpu: 200m } }
              readinessProbe: { httpGet: { port: 9090, path: /-/ready }, periodSeconds: 2, timeoutSeconds: 10 }
              volumeMounts:
                - { name: lib, mountPath: /lib, readOnly: true }
                - { name: lib64, mountPath: /lib64, readOnly: true }
                - { name: program, mountPath: /opt/prometheus, readOnly: true }
                - { name: data, mountPath: /data }
                - { name: settings, mountPath: /opt/settings }
  - { apiVersion: v1, kind: Service, metadata: { name: prometheus }, spec: { selector: { app: prometheus }, ports: [{ port: 9090 }] } }
