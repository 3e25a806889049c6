reads: [FilterLogEvents, TestMetricFilter, TestTransformer]
looks:
  groups: { by: DescribeLogGroups, with: { logGroupNamePrefix: "${params.logGroupName}" } }
changes:
  StartQuery: { risk: temporary, repeat: safe, no-undo: It only runs an analysis. }
  StopQuery: { risk: temporary, repeat: safe, no-undo: It only removes what was created for an analysis. }
  # A shorter retention deletes events.
  PutRetentionPolicy:
    risk: dangerous
    repeat: safe
    look: groups
    facts:
      retentionInDays: result.logGroups.filter(g, g.logGroupName == params.logGroupName).map(g, g.retentionInDays)
    after: { retentionInDays: "[params.retentionInDays]" }
  PutSubscriptionFilter: { risk: disruptive, repeat: safe }
