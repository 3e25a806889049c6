test: search-logs-erase
given:
  params: { index: logs-2026.11.30, pod: web-a }
  answers:
    before: { body: { count: 2 } }
    after: { body: { count: 0, _shards: { failed: 0 } } }
  responders:
    - { at: erase, by: hanako, approve: true }
    - { at: erase, by: taro, approve: true }
cases:
  - name: the entries are erased
    expect: { outcome: done, ran: [erase] }
  - name: a count without all shards proves nothing
    answers:
      after: { body: { count: 0, _shards: { failed: 1 } } }
    more-responders: [{ at: after, by: taro, choose: abort, reason: a shard is down }]
    expect: { outcome: aborted, ran: [erase] }
