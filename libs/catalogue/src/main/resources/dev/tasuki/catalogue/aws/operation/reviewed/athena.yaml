grants-access: [CreatePresignedNotebookUrl, GetResourceDashboard, GetSessionEndpoint]
changes:
  # Any statement, also DROP TABLE. aws.athena.query is for reading.
  StartQueryExecution: { risk: dangerous, repeat: token }
  StopQueryExecution: { risk: reversible, repeat: safe }
