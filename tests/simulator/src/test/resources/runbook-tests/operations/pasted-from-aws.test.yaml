test: pasted-from-aws
given:
  target: { name: prod }
  answers:
    found: { DBInstances: [{ DBInstanceIdentifier: orders-1, EngineVersion: 16.10, Endpoint: { Address: q } }] }
    kept: { Attributes: { MessageRetentionPeriod: "86400" } }
  responders: [{ at: queue, by: hanako, approve: true }]
cases:
  - name: answers and expected inputs may be spelled as AWS does
    expect:
      outcome: done
      outputs: { version: "16.10" }
      inputs: { queue: { params: { QueueUrl: q, Attributes: { MessageRetentionPeriod: "86400" } } } }
  - name: the action gets the names of the SDK
    expect:
      inputs: { queue: { params: { queueUrl: q, attributes: { MessageRetentionPeriod: "86400" } } } }
