# One program is the frontend, the api and the store. The frontend also plays a customer.
apiVersion: v1
kind: ConfigMap
metadata:
  name: program
data:
  main: |
    set -e
    echo "INFO $1 $VERSION starts"
    [ "$1" != api ] || dd if=/dev/zero of=/dev/null bs=32M count=1 2> /dev/null  # the api fills a cache
    mkdir -p /tmp/www/cgi-bin
    echo ok > /tmp/www/healthz
    { echo '#!/bin/sh'; cat /app/common "/app/$1"; } > /tmp/www/cgi-bin/orders
    [ ! -f /app/releases ] || . /app/releases
    chmod +x /tmp/www/cgi-bin/orders
    httpd -p "$2" -h /tmp/www
    echo "INFO listening on :$2"
    trap 'exit 0' TERM
    while [ "$1" = frontend ]; do
      began=$(date +%s)
      case $(/tmp/www/cgi-bin/orders) in *200*) served=true ;; *) served=false ;; esac
      echo "{\"began\": $began, \"served\": $served}" > /tmp/customer
      mv /tmp/customer /tmp/www/customer
      sleep 2 & wait $!
    done
    sleep 86400 & wait $!
  common: |
    answer() { printf 'HTTP/1.0 %s\r\n\r\n%s\n' "$1" "$1"; }
    call() {
      if said=$(timeout "$2" wget -q -O /dev/null "http://$1/cgi-bin/orders" 2>&1); then answer "200 OK"; return; fi
      said=${said#wget: }; said=${said#Terminated}
      echo "ERROR request to $1 failed: ${said:-timed out}" >> /proc/1/fd/1
      answer "502 Bad Gateway"
    }
  frontend: |
    call "$API_ADDRESS" 9
  api: |
    call "$STORE_HOST:$STORE_PORT" 6
  store: |
    answer "200 OK"
