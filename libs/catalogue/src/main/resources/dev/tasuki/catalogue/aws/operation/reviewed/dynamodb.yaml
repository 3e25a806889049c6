reads: [Query, Scan, TransactGetItems]
looks:
  table: { by: DescribeTable, with: { tableName: "${params.tableName}" }, absent: [ResourceNotFoundException] }
  restored: { by: DescribeTable, with: { tableName: "${params.targetTableName}" }, absent: [ResourceNotFoundException] }
changes:
  RestoreTableToPointInTime:
    risk: reversible
    repeat: probe
    look: restored
    probe:
      happened: result.table.creationDateTime >= since
      not-happened: result.table.tableName == ''
      answer: { tableDescription: "${result.table}" }
  # It can also delete an index or a replica.
  UpdateTable:
    risk: dangerous
    repeat: safe
    look: table
    facts: { table: result.table.tableId }
  DeleteTable:
    risk: irreversible
    repeat: safe
    done: [ResourceNotFoundException]
    look: table
    facts: { table: result.table.tableId }
