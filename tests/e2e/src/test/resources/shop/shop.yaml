# The shop of RealShopIT: customers -> nginx -> a Java application -> PostgreSQL.
# The image is busybox; the programs and their libraries are those of the machine, read-only.
apiVersion: v1
kind: List
items:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: postgres }
    spec:
      selector: { matchLabels: { app: postgres } }
      template:
        metadata: { labels: { app: postgres } }
        spec:
          terminationGracePeriodSeconds: 0
          volumes: &volumes
            - { name: usr, hostPath: { path: /usr } }
            - { name: lib, hostPath: { path: /lib } }
            - { name: lib64, hostPath: { path: <lib64> } }
            - { name: etc, hostPath: { path: /etc } }
            - { name: postgresql, hostPath: { path: <postgresql> } }
            - { name: nginx, hostPath: { path: <nginx> } }
            - { name: java, hostPath: { path: <java> } }
            - { name: driver, hostPath: { path: <driver> } }
            - { name: classes, configMap: { name: classes } }
            - { name: web, configMap: { name: web } }
          containers:
            - name: postgres
              image: &image 127.0.0.1:5000/tools:1
              env: [{ name: LD_LIBRARY_PATH, value: /opt/postgresql/lib }]
              command:
                - sh
                - -ec
                - |
                  /opt/postgresql/bin/initdb -D /tmp/data -U shop -A trust -E UTF8 --no-locale --no-sync
                  echo 'host all all all trust' >>/tmp/data/pg_hba.conf
                  echo 'create table orders (total int); create table customers (name text primary key)' |
                    /opt/postgresql/bin/postgres --single -D /tmp/data -F postgres
                  exec /opt/postgresql/bin/postgres -D /tmp/data -h '*' -k '' -F -c jit=off
              readinessProbe: { tcpSocket: { port: 5432 }, periodSeconds: 1 }
              volumeMounts:
                - &usr { name: usr, mountPath: /usr, readOnly: true }
                - &lib { name: lib, mountPath: /lib, readOnly: true }
                - &lib64 { name: lib64, mountPath: /lib64, readOnly: true }
                - { name: etc, subPath: passwd, mountPath: /etc/passwd, readOnly: true }
                - { name: postgresql, mountPath: /opt/postgresql, readOnly: true }
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: api }
    spec:
      selector: { matchLabels: { app: api } }
      template:
        metadata: { labels: { app: api } }
        spec:
          terminationGracePeriodSeconds: 0
          volumes: *volumes
          containers:
            - name: api
              image: *image
              env:
                - { name: DATABASE_URL, value: "jdbc:postgresql://postgres:5432/postgres?user=shop" }
                - { name: CLASSPATH, value: "/classes:/opt/driver.jar" }
              command: [/opt/java/bin/java, -Xmx48m, "-XX:TieredStopAtLevel=1", dev.tasuki.e2e.containers.ShopApi]
              readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 1 }
              volumeMounts:
                - *usr
                - *lib
                - *lib64
                - { name: java, mountPath: /opt/java, readOnly: true }
                - { name: driver, mountPath: /opt/driver.jar, readOnly: true }
                - { name: classes, mountPath: /classes/dev/tasuki/e2e/containers }
  - apiVersion: v1
    kind: ConfigMap
    metadata: { name: web }
    data:
      nginx.conf: |
        daemon off;
        pid /tmp/pid;
        events {}
        http {
          access_log /dev/stdout;
          client_body_temp_path /tmp/body;
          proxy_temp_path /tmp/proxy;
          fastcgi_temp_path /tmp/fastcgi;
          uwsgi_temp_path /tmp/uwsgi;
          scgi_temp_path /tmp/scgi;
          server {
            listen 8080;
            root /tmp/pages;
            location ~ ^/(orders|customers) { proxy_pass http://api:8080; }
          }
        }
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web }
    spec:
      selector: { matchLabels: { app: web } }
      template:
        metadata: { labels: { app: web } }
        spec:
          terminationGracePeriodSeconds: 0
          volumes: *volumes
          # Visitors come once the shop can serve them. Among them are one who signs up again and again, and a scanner.
          initContainers:
            - name: wait
              image: *image
              command: [sh, -c, "until timeout 5 wget -qO- api:8080/orders; do sleep 0.5; done 2>/dev/null"]
          containers:
            - name: nginx
              image: *image
              command: [/opt/nginx, -e, stderr, -c, /opt/web/nginx.conf]
              readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 1 }
              volumeMounts:
                - *usr
                - *lib
                - *lib64
                - { name: nginx, mountPath: /opt/nginx, readOnly: true }
                - { name: web, mountPath: /opt/web }
            - name: visitors
              image: *image
              command:
                - sh
                - -c
                - |
                  while sleep 0.3; do
                    for page in orders orders customers wp-login.php; do
                      timeout 5 wget -qO- --post-data= "127.0.0.1:8080/$page"
                    done
                  done >/dev/null 2>&1
  - { apiVersion: v1, kind: Service, metadata: { name: postgres }, spec: { selector: { app: postgres }, ports: [{ port: 5432 }] } }
  - { apiVersion: v1, kind: Service, metadata: { name: api }, spec: { selector: { app: api }, ports: [{ port: 8080 }] } }
  - { apiVersion: v1, kind: Service, metadata: { name: web }, spec: { selector: { app: web }, ports: [{ port: 8080 }] } }
