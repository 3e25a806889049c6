block: identity-finding
title: Report what an identity did and how it would be contained, and end the run
parameters:
  arn: { type: string, description: Of the user or role }
  key: { type: string, description: The id of the stolen access key; may be empty }
  denyAll: { type: bool, description: It would be denied everything }
  addresses: { type: string, max: 4000, description: The addresses from which it was used }
  changes: { type: string, max: 4000, description: "What it changed; for a role without a key, the calls on that role" }
  unread: { type: string, description: Regions whose calls were not all read }
steps:
  - id: wholeRole                         # CloudTrail finds the calls on a role, but not those of its sessions
    when: params.key == "" && params.arn.contains(":role/")
    finish:
      outcome: done
      fix: '${params.denyAll ? "Deny the role everything" : "Revoke all sessions of the role"}'
      finding:
        object: ${params.arn}
        cause: An intruder may be using the role.
        evidence:
          - >-
            In seven days ${params.arn} was assumed, read or changed from ${listed(params.addresses, "no recorded address")}.
            Calls on the role: ${listed(params.changes, "none recorded")}. What its sessions did is not known; search the trail's
            logs.
        advice: >-
          It would ${params.denyAll ? "deny the role everything" : "revoke all sessions of the role"}. Check which pods and
          instances use it, since they fail ${params.denyAll ? "until a responder lifts that" : "until they get new credentials"}.
          ${params.unread == "" ? "" : "Not all calls could be read in " + params.unread + "."}
  - id: everything
    when: params.denyAll
    finish:
      outcome: done
      fix: Deny the identity everything
      finding:
        object: ${params.arn}
        cause: An intruder may be using the identity.
        evidence:
          - >-
            In seven days ${(params.arn + " " + params.key).trim()} was used from ${listed(params.addresses, "no recorded
            address")}.
          - 'Changes made with it: ${listed(params.changes, "none recorded")}.'
        advice: >-
          It would deactivate the key if a long-term one is specified, and deny the identity everything, since other credentials
          may be in use. Check which addresses are yours, since those systems stop too. ${params.unread == "" ? "" : "Not all
          calls could be read in " + params.unread + "."}
  - id: sessions
    when: params.arn.contains(":role/")
    finish:
      outcome: done
      fix: Revoke all sessions of the role
      finding:
        object: ${params.arn}
        cause: An intruder may be using a session of the role.
        evidence:
          - >-
            In seven days ${(params.arn + " " + params.key).trim()} was used from ${listed(params.addresses, "no recorded
            address")}.
          - 'Changes made with it: ${listed(params.changes, "none recorded")}.'
        advice: >-
          It would revoke all sessions of the role. Check which pods and instances use it, since they fail until they get new
          credentials. ${params.unread == "" ? "" : "Not all calls could be read in " + params.unread + "."}
  - id: keyOnly
    finish:
      outcome: done
      fix: Deactivate the key ${params.key}
      finding:
        object: ${params.arn}
        cause: The access key ${params.key} may have been stolen.
        evidence:
          - In seven days the key ${params.key} of ${params.arn} was used from ${listed(params.addresses, "no recorded address")}.
          - 'Changes made with it: ${listed(params.changes, "none recorded")}.'
        advice: It would deactivate only that key. Check which addresses are yours, since those systems stop too.
