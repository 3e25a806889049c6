- name: Deploy
  group: shop
  uuid: 7d0e6f0a-0000-4000-8000-000000000001
  description: Installs a release on the web servers.
  loglevel: INFO
  timeout: 3h
  timeZone: Asia/Tokyo
  scheduleEnabled: true
  schedule:
    time: { hour: '02', minute: '30', seconds: '0' }
    month: '*'
    weekday: { day: 2-6 }
    year: '*'
  notification:
    onfailure:
      email: { recipients: sre@example.com }
  options:
  - { name: version, required: true, value: '1.10', regex: '[0-9.]+' }
  - { name: ring, enforced: true, values: [canary, all] }
  - { name: units, multivalued: true, delimiter: ',', enforced: true, values: [web, jobs], value: web }
  - { name: db-pass, secure: true, valueExposed: true, storagePath: keys/shop/db }
  nodefilters:
    dispatch: { threadcount: '3', keepgoing: true, excludePrecedence: true, rankOrder: ascending }
    filter: 'tags: web'
  sequence:
    keepgoing: false
    strategy: node-first
    commands:
    - description: Read the release
      exec: echo RUNDECK:DATA:old=$(cat /srv/version)
      plugins:
        LogFilter:
        - type: key-value-data
          config: { logData: 'false', regex: '^RUNDECK:DATA:\s*([^\s]+?)\s*=\s*(.+)$' }
    - description: Install
      script: |-
        #!/bin/bash
        install-shop '@option.version@' --from "@data.old@" --ring "$1" --on @node.name@
      args: ${option.ring}
      scriptInterpreter: sudo -u shop
      errorhandler:
        exec: install-shop ${data.old} --after ${result.resultCode}
    - jobref: { uuid: 7d0e6f0a-0000-4000-8000-000000000002, args: '-text "now ${option.version}"' }
    - type: copyfile
      nodeStep: true
      configuration: { sourcePath: /a, destinationPath: /b }
- name: Announce
  group: shop
  uuid: 7d0e6f0a-0000-4000-8000-000000000002
  description: ''
  loglevel: INFO
  retry: { retry: '2', delay: 10s }
  options:
  - { name: text, required: true }
  sequence:
    keepgoing: true
    strategy: node-first
    commands:
    - exec: announce ${option.text} --by ${job.username}
    - exec: kubectl -n shop rollout restart deployment/banner
