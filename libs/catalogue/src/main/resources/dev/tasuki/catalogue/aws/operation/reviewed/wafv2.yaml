reads: [CheckCapacity]
grants-access: [CreateAPIKey, GenerateMobileSdkReleaseUrl]
secret: [apiKey]
looks:
  set: { by: GetIPSet, with: { name: "${params.name}", scope: "${params.scope}", id: "${params.id}" } }
changes:
  UpdateIPSet:
    risk: disruptive
    repeat: probe
    look: set
    probe:
      happened: result.lockToken != params.lockToken && sort(result.ipSet.addresses) == sort(params.addresses)
      not-happened: result.lockToken == params.lockToken
      answer: { nextLockToken: "${result.lockToken}" }
  # Its lock token lets only one request through.
  UpdateWebACL: { risk: dangerous, repeat: safe }
