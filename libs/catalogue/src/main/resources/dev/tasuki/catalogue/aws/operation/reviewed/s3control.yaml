grants-access: [GetDataAccess]
changes:
  CreateJob: { risk: dangerous, repeat: token }
  PutPublicAccessBlock: { risk: dangerous, repeat: safe }
