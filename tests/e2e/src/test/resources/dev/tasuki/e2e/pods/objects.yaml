apiVersion: v1
kind: List
items:
  - { apiVersion: v1, kind: ServiceAccount, metadata: { name: view } }
  - { apiVersion: v1, kind: ServiceAccount, metadata: { name: web } }
  - { apiVersion: v1, kind: Service, metadata: { name: web }, spec: { selector: { app: web }, ports: [{ port: 8080 }] } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata:
      labels: { app: web }
      annotations: { kubectl.kubernetes.io/default-container: app }
    spec:
      serviceAccountName: web
      terminationGracePeriodSeconds: 1
      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, seccompProfile: { type: RuntimeDefault } }
      volumes:
        - { name: ledger, persistentVolumeClaim: { claimName: ledger } }
        - { name: work, emptyDir: {} }
      initContainers:
        - name: migrate
          image: &image 127.0.0.1:5000/app:v1
          command: [touch, /work/migrated]
          securityContext: &restricted { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          volumeMounts: &mounts [{ name: ledger, mountPath: /ledger }, { name: work, mountPath: /work }]
        - { name: configure, image: *image, command: [touch, /work/configured], securityContext: *restricted, volumeMounts: *mounts }
      containers:
        - name: proxy
          image: *image
          command: [sh, -c, "sleep 3; touch /work/proxied; exec httpd -f -p 5432"]
          readinessProbe: { tcpSocket: { port: 5432 }, periodSeconds: 2 }
          securityContext: *restricted
          volumeMounts: *mounts
        - name: app
          image: *image
          command: [sh, -c, "trap exit TERM; httpd -f -p 8080 & wait"]
          workingDir: /work
          env: [{ name: RELEASE, value: first }]
          readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 2 }
          livenessProbe: { tcpSocket: { port: 8080 } }
          lifecycle: { postStart: { exec: { command: [touch, /work/hooked] } } }
          securityContext: *restricted
          volumeMounts: *mounts
---
# It has the labels of the Deployment, but does not belong to it.
apiVersion: v1
kind: Pod
metadata: { name: stranger, labels: { app: web } }
spec:
  serviceAccountName: web
  securityContext: { runAsNonRoot: true, seccompProfile: { type: RuntimeDefault } }
  containers:
    - { name: app, image: "127.0.0.1:5000/tools:1", securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } } }
