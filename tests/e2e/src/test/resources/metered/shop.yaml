# A shop of RealMetricsIT: visitors -> web -> api -> stock, which has a volume. Each of the three is MeteredService.
# The image is busybox; Java and its libraries are those of the machine, read-only.
apiVersion: v1
kind: List
items:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web }
    spec:
      selector: { matchLabels: { app: web } }
      template:
        metadata: { labels: { app: web, scraped: "true" } }
        spec:
          <<: &pod
            terminationGracePeriodSeconds: 5
            nodeSelector: { kubernetes.io/hostname: <node> }
          volumes:
            - &lib { name: lib, hostPath: { path: /lib } }
            - &lib64 { name: lib64, hostPath: { path: <lib64> } }
            - &java { name: java, hostPath: { path: <java> } }
            - &classes { name: classes, configMap: { name: classes } }
          containers:
            - &container
              name: web
              image: 127.0.0.1:5000/app:v1
              command: [/opt/java/bin/java, -Xmx24m, "-XX:MaxDirectMemorySize=1g", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
                        -Dsun.net.httpserver.nodelay=true, -cp, /classes, dev.tasuki.e2e.containers.MeteredService]
              env: [{ name: ROLE, value: web }, { name: SHOP, value: <shop> }, { name: NEXT_URL, value: "http://api:8080" }]
              ports: [{ name: http, containerPort: 8080 }, { name: management, containerPort: 8081 }]
              resources: { requests: { cpu: 20m, memory: 64Mi }, limits: { memory: 512Mi } }
              readinessProbe: { tcpSocket: { port: 8081 }, periodSeconds: 3 }
              volumeMounts:
                - &in-lib { name: lib, mountPath: /lib, readOnly: true }
                - &in-lib64 { name: lib64, mountPath: /lib64, readOnly: true }
                - &in-java { name: java, mountPath: /opt/java, readOnly: true }
                - &in-classes { name: classes, mountPath: /classes/dev/tasuki/e2e/containers }
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: api }
    spec:
      selector: { matchLabels: { app: api } }
      template:
        metadata: { labels: { app: api, scraped: "true" } }
        spec:
          <<: *pod
          volumes: [*lib, *lib64, *java, *classes]
          containers:
            - <<: *container
              name: api
              env: [{ name: ROLE, value: api }, { name: SHOP, value: <shop> }, { name: NEXT_URL, value: "http://stock:8080" }]
              resources: { requests: { cpu: 20m, memory: 64Mi }, limits: { cpu: <cpu>, memory: 512Mi } }
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: stock }
    spec:
      selector: { matchLabels: { app: stock } }
      template:
        metadata: { labels: { app: stock, scraped: "true" } }
        spec:
          <<: *pod
          volumes: [*lib, *lib64, *java, *classes, { name: data, persistentVolumeClaim: { claimName: data } }]
          containers:
            - <<: *container
              name: stock
              env: [{ name: ROLE, value: stock }, { name: SHOP, value: <shop> }]
              volumeMounts: [*in-lib, *in-lib64, *in-java, *in-classes, { name: data, mountPath: /data }]
  - apiVersion: v1
    kind: PersistentVolume
    metadata: { name: <shop> }
    spec:
      capacity: { storage: 256Mi }
      accessModes: [ReadWriteOnce]
      claimRef: { namespace: <shop>, name: data }
      local: { path: /tmp/<shop> }
      nodeAffinity:
        required: { nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [<node>] }] }] }
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: data }
    spec: { accessModes: [ReadWriteOnce], volumeName: <shop>, resources: { requests: { storage: 256Mi } } }
  - { apiVersion: v1, kind: Service, metadata: { name: stock }, spec: { selector: { app: stock }, ports: [{ port: 8080 }] } }
  - { apiVersion: v1, kind: Service, metadata: { name: api }, spec: { selector: { app: api }, ports: [{ port: 8080 }] } }
  - apiVersion: v1
    kind: Service
    metadata: { name: web }
    spec: { selector: { app: web }, ports: [{ name: http, port: 8080 }, { name: management, port: 8081 }] }
  - { apiVersion: v1, kind: Service, metadata: { name: scraped }, spec: { selector: { scraped: "true" }, clusterIP: None } }
