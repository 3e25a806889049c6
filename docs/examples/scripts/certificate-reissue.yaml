runbook: certificate-reissue
title: Reissue a host's certificate from its local authority
category: security
owner: "@platform-sre"
target: account
lock: app-hosts
parameters:
  host: { type: string, description: The host whose certificate expires }
steps:
  - id: valid
    action: script.read
    with:
      runner: app-hosts
      host: ${params.host}
      script: |
        openssl x509 -in /etc/app/tls.crt -noout -enddate || exit 2
        openssl x509 -in /etc/app/tls.crt -noout -checkend $((30 * 86400))
      exitCodes: [0, 1]
  - when: steps.valid.exitCode == 0
    finish: { outcome: no-action, message: The certificate is valid for more than 30 days. }
  - id: renew
    gate: Reissue the certificate of ${params.host}, and restart its service?
    steps:
      - id: issue
        action: script.run
        with:
          runner: app-hosts
          identity: root
          host: ${params.host}
          script: |
            set -eu
            cd /etc/app
            openssl x509 -x509toreq -in tls.crt -key tls.key -copy_extensions copy -out tls.csr
            openssl x509 -req -in tls.csr -CA ca.crt -CAkey ca.key -copy_extensions copy -days 90 -out tls.crt.new
            openssl verify -CAfile ca.crt tls.crt.new
            chmod 644 tls.crt.new
            mv tls.crt.new tls.crt
          # If the host reboots meanwhile, this tells whether the certificate was replaced.
          probe: |
            openssl x509 -in /etc/app/tls.crt -noout -enddate
            openssl x509 -in /etc/app/tls.crt -noout -checkend $((30 * 86400)) || echo happened=false >>"$TASUKI_OUTPUT"
        undo: { none: The new certificate has the same key and names. }
      - id: restart
        action: script.run
        with:
          runner: app-hosts
          identity: root
          host: ${params.host}
          script: systemctl restart app && systemctl is-active app
        undo: { none: A restart cannot be taken back. }
