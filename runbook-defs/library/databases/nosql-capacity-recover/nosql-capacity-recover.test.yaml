test: nosql-capacity-recover
given:
  params: { table: orders }
  answers:
    described:
      table:
        provisionedThroughput: { readCapacityUnits: 10, writeCapacityUnits: 50 }
        globalSecondaryIndexes: [ { indexName: by-day, provisionedThroughput: { readCapacityUnits: 5, writeCapacityUnits: 7 } } ]
    reads: {}
    writes: { sum: 900 }
    partition: {}
    scaling: {}
    raisedUnits: { error: denied }
    node: { cacheClusters: [ { replicationGroupId: sessions, cacheNodeType: cache.r7g.large, cacheClusterStatus: available } ] }
    memory: { max: 97 }
    sizes: { scaleUpModifications: [cache.r7g.2xlarge, cache.m7g.xlarge, cache.r7g.xlarge] }
cases:
  - name: diagnose says what is throttled
    mode: diagnose
    expect: { outcome: done, ran: [], message: 900 writes of orders were throttled }
  - name: a full cache gets the next size
    params: { table: "", cacheNode: sessions-001, alarm: full }
    answers:
      enlarged: { replicationGroups: [ { status: available, cacheNodeType: cache.r7g.xlarge } ] }
      alarm-fires/alarms: {}
      ok: { metricAlarms: [ { stateValue: OK } ] }
    responders: [ { at: cache/enlarge, by: hanako, approve: true }, { at: cache/enlarge, by: taro, approve: true } ]
    expect: { outcome: done, ran: [cache/enlarge], inputs: { cache/enlarge: { params: { cacheNodeType: cache.r7g.xlarge } } } }
  - name: diagnose says how full the cache is
    mode: diagnose
    params: { table: "", cacheNode: sessions-001 }
    expect: { outcome: done, ran: [], message: uses 97 % }
  - name: a busy cache with room is handed over
    params: { table: "", cacheNode: sessions-001 }
    answers: { memory: { max: 30 } }
    expect: { outcome: handed-over, ran: [] }
  - name: the writes of a table are doubled, until an undo
    responders:
      - { at: table/raise, by: hanako, approve: true }
      - { at: table/raise, by: taro, approve: true }
      - { at: table/raisedUnits, by: taro, choose: undo, reason: no help }
    expect:
      inputs:
        table/ofTable: { params: { provisionedThroughput: { readCapacityUnits: 10, writeCapacityUnits: 100 } } }
        table/ofTable/undo/tableBack: { params: { provisionedThroughput: { writeCapacityUnits: 50 } } }
  - name: so are those of an index
    params: { index: by-day }
    responders:
      - { at: table/raise, by: hanako, approve: true }
      - { at: table/raise, by: taro, approve: true }
      - { at: table/raisedUnits, by: taro, choose: undo, reason: no help }
    expect: { undone: [table/ofIndex] }
  - name: under auto scaling the minimum is raised
    answers: { scaling: { scalableTargets: [ { minCapacity: 5, maxCapacity: 50 } ] } }
    responders:
      - { at: table/raise, by: hanako, approve: true }
      - { at: table/raisedUnits, by: taro, choose: undo, reason: no help }
    expect:
      inputs:
        table/scaled: { params: { minCapacity: 100, maxCapacity: 100, scalableDimension: "dynamodb:table:WriteCapacityUnits" } }
        table/scaled/undo/scaledBack: { params: { minCapacity: 5, maxCapacity: 50 } }
  - name: a hot key gets no capacity
    answers: { partition: { sum: 800 } }
    expect: { outcome: handed-over, ran: [], message: One partition is hot }
  - name: a table on demand gets no units
    answers: { described: { table: {} } }
    expect: { outcome: handed-over, ran: [], message: It is on demand }
  - name: a table gets no more than maxUnits
    params: { maxUnits: 50 }
    expect: { outcome: handed-over, ran: [], message: as many units as maxUnits allows }
  - name: a calm table points to its indexes
    answers: { writes: {} }
    expect: { outcome: no-action, message: by-day }
  - name: the alarm ends before approval
    params: { alarm: throttles }
    answers: { alarm-fires/alarms: [ {}, { metricAlarms: [ { stateValue: OK } ] } ] }
    responders: [ { at: table/raise, by: hanako, approve: true }, { at: table/raise, by: taro, approve: true } ]
    expect: { outcome: no-action, ran: [] }
  - name: an alarm names table and index
    alert: { source: cloudwatch, name: throttles, account: "111122223333",
             labels: { namespace: AWS/DynamoDB, metric: WriteThrottleEvents, TableName: orders, GlobalSecondaryIndexName: by-day } }
    expect: { starts: { start: propose, params: { table: orders, index: by-day } } }
  - name: an alarm names a node
    alert: { source: cloudwatch, name: full, account: "111122223333",
             labels: { namespace: AWS/ElastiCache, metric: Evictions, CacheClusterId: sessions-001 } }
    expect: { starts: { start: propose, params: { cacheNode: sessions-001 } } }
  - name: a cache without data is not said to use no memory
    params: { table: "", cacheNode: sessions-001 }
    answers: { memory: {} }
    expect: { outcome: handed-over, ran: [], message: no data on the memory of sessions-001 }
  - name: a composite alarm is waited for
    params: { table: "", cacheNode: sessions-001, alarm: full }
    answers:
      enlarged: { replicationGroups: [ { status: available, cacheNodeType: cache.r7g.xlarge } ] }
      alarm-fires/alarms: {}
      ok: [ { compositeAlarms: [ { stateValue: ALARM } ] }, { compositeAlarms: [ { stateValue: OK } ] } ]
    responders: [ { at: cache/enlarge, by: hanako, approve: true }, { at: cache/enlarge, by: taro, approve: true } ]
    expect: { outcome: done }
  - name: an alarm that does not exist confirms nothing
    params: { table: "", cacheNode: sessions-001, alarm: full }
    answers:
      enlarged: { replicationGroups: [ { status: available, cacheNodeType: cache.r7g.xlarge } ] }
      alarm-fires/alarms: {}
      ok: {}
    responders: [ { at: cache/enlarge, by: hanako, approve: true }, { at: cache/enlarge, by: taro, approve: true } ]
    expect: { outcome: handed-over, message: the alarm full does not exist }
  - name: nor does an alarm without data
    params: { table: "", cacheNode: sessions-001, alarm: full }
    answers:
      enlarged: { replicationGroups: [ { status: available, cacheNodeType: cache.r7g.xlarge } ] }
      alarm-fires/alarms: {}
      ok: { metricAlarms: [ { stateValue: INSUFFICIENT_DATA } ] }
    responders: [ { at: cache/enlarge, by: hanako, approve: true }, { at: cache/enlarge, by: taro, approve: true } ]
    expect: { outcome: handed-over, message: the alarm full has no data }
