# The Prometheus and Alertmanager of AlertingPod.
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: ConfigMap
    metadata: { name: alerting }
    data:
      alertmanager.yml: |
        route: { receiver: people }
        receivers: [{ name: people }]
      prometheus.yml: |
        global: { scrape_interval: 3s, evaluation_interval: 3s }
        rule_files: [rules.yml]
        alerting: { alertmanagers: [static_configs: [targets: ["127.0.0.1:9093"]]] }
        scrape_configs:
          - job_name: api
            static_configs: [<targets>]
      rules.yml: |
        groups:
          - name: shops
            rules: [{ alert: Watchdog, expr: vector(1), labels: { severity: none } }, <rules>]
  - apiVersion: v1
    kind: Pod
    metadata: { name: alerting, labels: { app: alerting } }
    spec:
      volumes:
        - { name: lib, hostPath: { path: /lib } }
        - { name: lib64, hostPath: { path: <lib64> } }
        - { name: prometheus, hostPath: { path: <prometheus> } }
        - { name: alertmanager, hostPath: { path: <alertmanager-folder> } }
        - { name: settings, configMap: { name: alerting } }
      containers:
        - name: prometheus
          image: 127.0.0.1:5000/app:v1
          command: [/opt/prometheus, --config.file=/opt/settings/prometheus.yml, --storage.tsdb.path=/data]
          volumeMounts: &mounts
            - { name: lib, mountPath: /lib, readOnly: true }
            - { name: lib64, mountPath: /lib64, readOnly: true }
            - { name: prometheus, mountPath: /opt/prometheus, readOnly: true }
            - { name: alertmanager, mountPath: /opt/alertmanager, readOnly: true }
            - { name: settings, mountPath: /opt/settings }
        - name: alertmanager
          image: 127.0.0.1:5000/app:v1
          workingDir: /opt/alertmanager/bin
          command: [./<alertmanager>, --config.file=/opt/settings/alertmanager.yml, --storage.path=/data, --cluster.listen-address=]
          readinessProbe: { httpGet: { port: 9093, path: /-/ready }, periodSeconds: 2, timeoutSeconds: 10 }
          volumeMounts: *mounts
  - { apiVersion: v1, kind: Service, metadata: { name: stack-alertmanager }, spec: { selector: { app: alerting }, ports: [{ port: 9093 }] } }
