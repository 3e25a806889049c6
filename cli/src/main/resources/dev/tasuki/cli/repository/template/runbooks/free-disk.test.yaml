# yaml-language-server: $schema=../runbook.schema.json
test: free-disk
given:
  params: { host: app-1.internal }
cases:
  - name: the logs are deleted after an approval
    responders:
      - { at: prune, by: ben, approve: true }
    expect: { outcome: done, asked: [prune], ran: [prune] }
  - name: nothing is deleted after a denial
    responders:
      - { at: prune, by: ben, approve: false }
    expect: { outcome: denied, ran: [] }
