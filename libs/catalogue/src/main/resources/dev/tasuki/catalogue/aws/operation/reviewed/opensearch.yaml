not-secret: [masterUserName]
changes:
  # Each call may begin a blue/green deployment.
  UpdateDomainConfig: { risk: dangerous, repeat: ask }
