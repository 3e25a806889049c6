# More data for the ConfigMap of program.yaml: how the bad releases of a layout fail.
  releases: |
    case $1-$VERSION in
      api-v2) echo 'echo "ERROR cannot price the order" >> /proc/1/fd/1; answer "500 Internal Server Error"' > /tmp/broken
        { echo '#!/bin/sh'; cat /app/common /tmp/broken; } > /tmp/www/cgi-bin/orders ;;
      api-v3) echo "FATAL cannot read the price list"; exit 1 ;;
    esac
