# Queries of Logs Insights and Athena that take a while, and find two rows.
answers:
  - operation: logs:StartQuery
    create: queries/${uuid}
    set: { status: Running }
    then:
      - after-reads: 1
        set:
          status: Complete
          results:
            - [{ field: user, value: deploy }, { field: "@ptr", value: CmAKJw }]
            - [{ field: user, value: admin }, { field: "@ptr", value: CmAKJx }]
    answer: { queryId: "${uuid}" }
  - operation: logs:GetQueryResults
    resource: queries/${request.queryId}
    answer: { status: "${resource.status}", results: "${resource.results}", statistics: { bytesScanned: 2048 } }
  - { operation: logs:StopQuery, resource: "queries/${request.queryId}", set: { status: Cancelled } }
  - operation: athena:GetPreparedStatement
    answer: { PreparedStatement: { QueryStatement: "-- by principal\nSELECT event, error FROM trail WHERE arn = ?" } }
  - operation: athena:StartQueryExecution
    create: queries/${uuid}
    set: { Status: { State: RUNNING } }
    then:
      - { after-reads: 1, set: { Status: { State: SUCCEEDED }, Statistics: { DataScannedInBytes: 4096 } } }
    answer: { QueryExecutionId: "${uuid}" }
  - { operation: athena:GetQueryExecution, resource: "queries/${request.QueryExecutionId}", answer: { QueryExecution: "${resource}" } }
  - { operation: athena:StopQueryExecution, resource: "queries/${request.QueryExecutionId}", set: { Status: { State: CANCELLED } } }
  - operation: athena:GetQueryResults
    answer:
      ResultSet:
        ResultSetMetadata: { ColumnInfo: [{ Name: event, Type: varchar }, { Name: error, Type: varchar }] }
        Rows:
          - Data: [{ VarCharValue: event }, { VarCharValue: error }]
          - Data: [{ VarCharValue: CreateUser }, {}]
          - Data: [{ VarCharValue: StopLogging }, { VarCharValue: AccessDenied }]
