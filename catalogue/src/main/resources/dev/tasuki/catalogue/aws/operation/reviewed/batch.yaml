secret: [KeyValuePair.value, EksContainerEnvironmentVariable.value, LogConfiguration.options]
changes:
  UpdateComputeEnvironment: { risk: disruptive, repeat: ask }
  UpdateJobQueue: { risk: disruptive, repeat: safe }
  SubmitJob: { risk: disruptive, repeat: ask }
  TerminateJob: { risk: disruptive, repeat: safe }
