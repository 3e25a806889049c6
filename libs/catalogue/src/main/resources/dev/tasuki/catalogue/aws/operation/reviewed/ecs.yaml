grants-access: [ExecuteCommand]
not-secret: [environment, repositoryCredentials]
secret: [KeyValuePair.value, LogConfiguration.options]
