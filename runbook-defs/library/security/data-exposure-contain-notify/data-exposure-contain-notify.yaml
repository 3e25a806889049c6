runbook: data-exposure-contain-notify
title: Close public access to data, and track regulatory notifications
category: security
owner: "@platform-sre"
summary: >-
  For an S3 bucket, or an EBS, RDS or Aurora snapshot. Saves who may read it and, after two approvals, removes public
  access. An undo never makes it public again. A responder tests that outsiders are refused. Then it asks what the
  data contained, lists the regulatory notifications that may be due, and waits until they are sent. Your legal team decides which to send, and you send them. Access by
  specific accounts, public databases and finding out who has read the data need manual work.
symptoms:
  - bucket or snapshot is public
  - personal data of customers has leaked
  - data breach must be reported to the authority
target: account
region: ${params.region}
premise:                                  # checked again after approval; if false, the run ends
  - exposure-open: { name: "${params.name}", kind: "${params.kind}", anyway: "${params.reportOnly}" }
parameters:
  name: { type: string, max: 255, description: Name of the bucket or id of the snapshot }
  kind: { type: string, default: bucket, choices: [bucket, ebs-snapshot, db-snapshot, cluster-snapshot],
          description: The kind of resource }
  reportOnly: { type: bool, default: false, description: Continue to the notifications even if it is not public }
  knownAt: { type: timestamp, optional: true, description: When you became aware of it; by default the start of the run }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
triggers:
  - source: guardduty
    when: >-
      has(alert.labels.bucket) && alert.name in ["Policy:S3/BucketAnonymousAccessGranted",
      "Policy:S3/BucketPublicAccessGranted", "Policy:S3/BucketBlockPublicAccessDisabled",
      "Exfiltration:S3/AnomalousBehavior", "Exfiltration:S3/MaliciousIPCaller"]
    target: ${alert.account}
    with: { name: "${alert.labels.bucket}", reportOnly: "${alert.name.startsWith('Exfiltration')}",
            knownAt: "${alert.startsAt}", region: "${alert.region}" }
    start: propose
  - source: eventbridge
    when: >-
      alert.name == "Access Analyzer Finding" && alert.detail.isPublic && alert.detail.status == "ACTIVE"
      && alert.detail.resourceType in ["AWS::S3::Bucket", "AWS::EC2::Snapshot", "AWS::RDS::DBSnapshot", "AWS::RDS::DBClusterSnapshot"]
    target: ${alert.detail.?accountId.orValue(alert.account)}
    with:
      name: ${[string(alert.detail.resource).replace("/", ":").split(":")].map(parts, parts[size(parts) - 1])[0]}
      kind: >-
        ${{"AWS::S3::Bucket": "bucket", "AWS::EC2::Snapshot": "ebs-snapshot", "AWS::RDS::DBSnapshot": "db-snapshot",
        "AWS::RDS::DBClusterSnapshot": "cluster-snapshot"}[string(alert.detail.resourceType)]}
      knownAt: ${alert.startsAt}
      region: ${alert.region}
    start: propose

steps:
  # Diagnose.
  - { id: access, run: exposure-state,
      with: { name: "${params.name}", kind: "${params.kind}" } }
  - when: "!steps.access.open && !params.reportOnly"
    finish:
      outcome: no-action
      message: ${params.name} is not public. If it was, or data was taken otherwise, start again with reportOnly=true.
  - { id: changes, run: recent-changes, with: { resource: "${params.name}", window: 90d } }
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: '${steps.access.open ? "Close public access to" : "Track the reports about"} ${params.name}'
      message: >-
        ${params.name} is ${steps.access.open ? "open to everybody, and it would close it" : "not public"}. It would ask
        which reports are due. Changes in 90 days: ${listed(steps.changes.changes, steps.changes.inWords.en)}. Check what is in
        it, and save its access logs. If someone has signed in to take data, run compromised-identity-contain.

  # Contain.
  - id: close
    title: Remove public access
    when: steps.access.open
    gate: Remove public access to ${params.name}? A website that is served from it stops. No undo opens it again.
    lock: exposure/${params.name}
    run: exposure-close
    with: { name: "${params.name}", kind: "${params.kind}" }
  - { id: outside, when: steps.access.open, run: exposure-test, with: { name: "${params.name}", kind: "${params.kind}" } }

  # Report. The clocks run from when it was known, not from when it is proven.
  - set: { known: params.knownAt.orValue(run.started) }
  - id: contents
    ask:
      who: ["@owner"]
      text: What could outsiders read in ${params.name}? Ask your legal team, and say yes where you are not sure.
      fields:
        japan: { type: bool, description: Personal data under the law of Japan }
        europe: { type: bool, description: Personal data under the GDPR }
        cards: { type: bool, description: Data of payment cards }
        basis: { type: text, description: "How you know this, and the number of records" }
      within: 12h
  - id: reported
    when: steps.contents.japan || steps.contents.europe || steps.contents.cards
    ask:
      who: ["@owner"]
      text: >-
        Send the first reports, or have lawyers waive them.
        ${steps.contents.cards ? "Acquirer and card brands: at once." : ""}
        ${steps.contents.europe ? "Supervisory authority (GDPR): by " + string(vars.known + duration("72h")) + "." : ""}
        ${steps.contents.japan ? "Personal Information Protection Commission: by " + lastDay(vars.known, 3, "Asia/Tokyo")
        + " (Japan time), two days later at most." : ""}
      checklist:
        - Each report is sent, or waived with a reason.
        - It is decided how to notify the affected individuals and contracted customers.
      fields:
        proof: { type: string, max: 300, description: A ticket or URL with the proof }
      within: 24h
  - set:
      usual: lastDay(vars.known, 30, "Asia/Tokyo")
      attacked: lastDay(vars.known, 60, "Asia/Tokyo")
  - id: leaks
    when: "!steps.outside.refused.orValue(true)"
    finish:
      outcome: handed-over
      message: >-
        Public access to ${params.name} is switched off, but it is NOT contained: ${steps.outside.answered.orValue(false) ? "an outsider still got
        it" : "nobody has tested it"}. Remove access through CloudFront, access points and other accounts, and test as an outsider.
        ${steps.contents.japan ? "The final report in Japan is due by " + vars.usual + " (Japan time), or by " + vars.attacked + " after an
        attack. This run does not remind you." : ""}
  - finish:
      outcome: done
      message: >-
        ${params.name} is not public, ${steps.access.open ? "and a test as an outsider was refused" : "as AWS reports its settings; this run
        contained nothing"}. Not verified: access by specific accounts, and copies. ${steps.contents.by} says: ${steps.contents.basis}
        ${steps.contents.japan ? "The final report in Japan is due by " + vars.usual + " (Japan time), or by " + vars.attacked + " after an
        attack. This run does not remind you." : ""}
