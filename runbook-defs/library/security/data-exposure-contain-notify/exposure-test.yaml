block: exposure-test
title: Have a responder test a closed bucket or snapshot as an outsider
summary: Tasuki's own requests are those of the owner, so they prove nothing.
parameters:
  name: { type: string, description: Its name or id }
  kind: { type: string, description: The kind of resource }
steps:
  - id: tested
    title: Test that outsiders are refused
    ask:
      who: ["@owner"]
      text: >-
        ${params.name} is NOT contained until it is tested. ${params.kind == "bucket" ? "Request an object that was public, without
        credentials and through any CloudFront distribution: aws s3api head-object --no-sign-request --bucket " + params.name + " --key KEY"
        : "Look for it among the public snapshots, from an account that it is not shared with"}. If outsiders still get it, remove that
        access now.
      fields:
        refused: { type: bool, description: Outsiders are refused }
      within: 1h
    on-timeout: continue                  # the reports are due in any case
outputs:
  answered: steps.tested.refused.hasValue()
  refused: steps.tested.refused.orValue(false)
