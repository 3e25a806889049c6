# The application of ClusterExamplesIT. The image is BusyBox; Python is that of the machine, read-only.
apiVersion: v1
kind: PersistentVolume
metadata: { name: store }
spec:
  capacity: { storage: 10Mi }
  accessModes: [ReadWriteOnce]
  local: { path: /var/lib/store }
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions: [{ key: store, operator: Exists }]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec: { volumeName: store, accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Mi } } }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: code }
data:
  database.py: |
    import os, sqlite3

    def connect():
        return sqlite3.connect(os.environ["DATABASE"], isolation_level=None)
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      terminationGracePeriodSeconds: 0
      volumes:
        - { name: usr, hostPath: { path: /usr } }
        - { name: lib, hostPath: { path: /lib } }
        - { name: lib64, hostPath: { path: <lib64> } }
        - { name: code, configMap: { name: code } }
        - { name: data, persistentVolumeClaim: { claimName: data } }
        - { name: cache, emptyDir: {} }
      containers:
        - name: web
          image: 127.0.0.1:5000/tools:1
          command: [sh, -c, "touch /cache/top.html /cache/logo.png; exec httpd -f -p 8080 -h /cache"]
          env:
            - { name: PATH, value: "/bin:/usr/bin" }
            - { name: PYTHONPATH, value: /app }
            - { name: DATABASE, value: /data/store.db }
            - { name: CACHE_DIR, value: /cache }
          readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 2 }
          volumeMounts:
            - { name: usr, mountPath: /usr, readOnly: true }
            - { name: lib, mountPath: /lib, readOnly: true }
            - { name: lib64, mountPath: /lib64, readOnly: true }
            - { name: code, mountPath: /app/store }
            - { name: data, mountPath: /data }
            - { name: cache, mountPath: /cache }
