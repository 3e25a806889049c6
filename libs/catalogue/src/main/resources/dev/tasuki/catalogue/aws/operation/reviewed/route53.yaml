reads: [TestDNSAnswer]
looks:
  zone: { by: GetHostedZone, with: { id: "${params.hostedZoneId}" } }
changes:
  # A batch is atomic. A second UPSERT changes nothing; a second CREATE or DELETE is refused.
  ChangeResourceRecordSets:
    risk: dangerous
    repeat: safe
    look: zone
    facts: { zone: result.hostedZone.name }
