secret: [environmentVariables]
