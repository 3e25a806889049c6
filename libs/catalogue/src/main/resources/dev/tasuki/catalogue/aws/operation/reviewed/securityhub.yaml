secret:
  - variables
  - stageVariables
  - stageVariableOverrides
  - "*EnvironmentVariablesDetails.value"
  - "*EnvironmentDetails.value"
  - authUrl
