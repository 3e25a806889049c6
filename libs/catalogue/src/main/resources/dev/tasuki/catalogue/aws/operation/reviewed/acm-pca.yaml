changes:
  RevokeCertificate: { risk: irreversible, repeat: safe, done: [RequestAlreadyProcessedException] }
