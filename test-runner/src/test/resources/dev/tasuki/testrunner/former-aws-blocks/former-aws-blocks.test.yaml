test: former-aws-blocks
cases:
  - name: they take their parameters and answers, and give their outputs, as in earlier releases
    answers:
      db/cluster: { dbClusters: [ { dbClusterMembers: [ { dbInstanceIdentifier: a, isClusterWriter: true } ] } ] }
      db/members: { dbInstances: [ { dbInstanceIdentifier: b, dbInstanceStatus: available } ] }
      lag: { found: false }
      db/lag: { value: 2 }
      audit/settings: {}
      audit/status: { isLogging: false }
      audit/selectors: {}
      audit/recorders: { configurationRecordersStatus: [ { name: default } ] }
      audit/channels: { deliveryChannels: [ {} ] }
      drift/past:
        configurationItems:
          - configuration: '{"routes": [{"destinationCidrBlock": "0.0.0.0/0", "natGatewayId": "nat-1", "origin": "CreateRoute"}]}'
      drift/table: { routeTables: [ {} ] }
      promoted:
        dbClusters:
          - { status: available, dbClusterMembers: [ { dbInstanceIdentifier: a }, { dbInstanceIdentifier: b, isClusterWriter: true } ] }
      aws.metric: { value: 1 }
    responders:
      - { at: all, by: hanako, approve: true }
      - { at: all, by: taro, approve: true }
      - { at: limit/prolong, by: hanako, approve: true }
    expect:
      outcome: done
      ran: [failover/promote, trail/start, config/record, units/ofTable, limit/prolong]
      inputs: { failover/promote: { params: { targetDBInstanceIdentifier: b } } }
      outputs:
        lag: 遅延 2000 ms
        risks: [no-backup]
        faults: the recorder is stopped; the trail is stopped
        lost: nat-1 経由の 0.0.0.0/0 へのルート
