block: identity-activity
title: Save the API calls of an identity
summary: Reads the newest 300 management events in one region and in us-east-1, where those of IAM are.
parameters:
  key: { type: string, description: Only the calls with this access key; may be empty }
  arn: { type: string, description: "Otherwise the calls of this user, or the calls that assumed this role" }
  since: { type: timestamp, description: The start of the time range }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - set:
      filter: >-
        params.key != "" ? ["AccessKeyId", params.key] : params.arn.contains(":role/") ? ["ResourceName", params.arn]
        : ["Username", params.arn.substring(params.arn.lastIndexOf("/") + 1)]
  - id: regions
    foreach: { in: 'distinct([params.region == "" ? target.region : params.region, "us-east-1"])',
               as: region, at-most: 2 }
    steps:
      - id: calls
        action: aws.call
        with:
          service: cloudtrail
          operation: LookupEvents
          region: ${region}
          limit: 300
          params:
            startTime: ${params.since}
            lookupAttributes: [ { attributeKey: "${vars.filter[0]}", attributeValue: "${vars.filter[1]}" } ]
        evidence: The calls of ${vars.filter[1]} in ${region}
        keep:                             # no policy can deny GetCallerIdentity
          whole: "!result.truncated"
          addresses: distinct(result.events.map(e, string(json(e.cloudTrailEvent).?sourceIPAddress.orValue("")))).filter(a, a != "")
          succeeded: >-
            distinct(result.events.filter(e, e.eventName != "GetCallerIdentity"
            && !has(json(e.cloudTrailEvent).errorCode)).map(e, e.eventName))
        timeout: 1m
        on-failure: continue              # AWS keeps them for 90 days, and containment is more urgent
  - set: { succeeded: "distinct(flatten(steps.regions.map(r, r.steps.calls.succeeded.orValue([]))))" }
outputs:
  succeeded: vars.succeeded
  changes: chunks(vars.succeeded.filter(call, !call.matches("^(Describe|List|Get)")), [15])[?0].orValue([]).join(", ")
  addresses: >-
    chunks(distinct(flatten(steps.regions.map(r, r.steps.calls.addresses.orValue([])))), [10])[?0].orValue([]).join(", ")
  madeCredentials: vars.succeeded.exists(call, call.matches("^Get(Session|Federation)Token|^CreateAccessKey|eLoginProfile"))
  otherAccess: >-                         # a denial on a user covers their session and federation tokens, but not these
    vars.succeeded.filter(call, call.matches("^AssumeRo|^Create(AccessKey|User|Role|ServiceSpecificCredential)$")
    || call in ["CreateLoginProfile", "UpdateLoginProfile", "UpdateAssumeRolePolicy"])
  unread: steps.regions.filter(r, !r.steps.calls.whole.orValue(false)).map(r, r.item).join(", ")
