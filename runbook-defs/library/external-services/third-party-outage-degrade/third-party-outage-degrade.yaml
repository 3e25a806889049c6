runbook: third-party-outage-degrade
title: Buffer work while a partner is down, and send it afterwards
category: external-services
owner: "@platform-sre"
summary: >-
  For an SQS queue whose Lambda consumers call a partner. After approval, it sets the retention to 14 days, stops the
  consumers, waits for the partner, and starts them again. It asks again if the approval has expired. After 48 hours the
  run is held and nothing is reverted. With further approvals, it redrives the dead letters at a limited rate; if there
  are more than 20, it first sends about ten as a test. The longer retention stays, and messages still expire after 14
  days. With "meanwhile", a responder gets a task to switch a feature flag or provider, and later to switch it back. You
  must stop other consumers and contact the partner yourself.
symptoms: [external API is down, dead-letter queue grows, payment provider times out, partner returns 503]
target: account
temporary: Stop of the consumers whose dead letters go to ${params.deadLetters}
max-duration: 3d                          # asking the partner again and again counts as work
lock: queue/${params.deadLetters}
premise:                                  # checked again after approval; if false, the run ends
  - partner-work-left: { deadLetters: "${params.deadLetters}", url: "${params.partnerUrl}" }
parameters:
  deadLetters: { type: string, pattern: "[-\\w.]{1,80}", description: Name of the dead-letter queue }
  partnerUrl: { type: string, default: "", description: The partner's health URL; empty for the queue's tag tasuki:partner-url }
  controlUrl: { type: url, optional: true, description: "Another external URL; if it fails too, the fault is on your side" }
  meanwhile: { type: text, default: "", max: 500, description: "A task for the outage, such as: Turn the flag pay-later on" }
  region: { type: string, default: "", max: 30, description: The region that the alarm came from }
  rate: { type: int, default: 10, min: 1, max: 500, description: Dead letters to send back each second }
  steady: { type: duration, default: 5m, min: 5s, max: 1h, description: How long it must stay healthy }
triggers:                                 # "start: propose" diagnoses, and a responder may then execute
  - source: any
    when: alert.failure == "queue-backlog" && alert.object.resource.matches("(?i)dlq|dead")
    target: ${alert.object.account}
    with: { deadLetters: "${alert.object.resource}", region: "${alert.object.?region}" }
    start: propose

preflight:                                # a false assert undoes and ends the run; a false guard or a late "within" holds the run
  - id: here
    assert: params.region in ["", target.region]
    message: The queue is in ${params.region}, and ${target.name} works in ${target.region}. Choose a target in that region.
  - id: partner
    title: Read the dead letters, and check the partner's health
    run: partner-state
    with: { deadLetters: "${params.deadLetters}", url: "${params.partnerUrl}" }
  - { id: control, when: params.controlUrl.hasValue(), action: http.probe, with: { url: "${params.controlUrl.value()}" } }
  - id: sources
    title: Which queue do the dead letters come from?
    action: aws.call
    with: { service: sqs, operation: ListDeadLetterSourceQueues, complete: true, params: { queueUrl: "${steps.partner.queueUrl}" } }
    keep: { names: 'result.queueUrls.map(u, u.substring(u.lastIndexOf("/") + 1))' }
  - id: oneSource
    assert: size(steps.sources.names) == 1
    message: ${params.deadLetters} takes the dead letters of ${size(steps.sources.names)} queues. This runbook needs exactly one.
  - { id: queue, run: queue-state, with: { name: "${steps.sources.names[0]}" } }
  - id: consumers
    action: aws.call
    with: { service: lambda, operation: ListEventSourceMappings, complete: true, params: { eventSourceArn: "${steps.queue.arn}" } }
    keep: { running: 'result.eventSourceMappings.filter(m, m.state == "Enabled").map(m, m.uuid)' }

decide:
  - id: well
    when: steps.partner.up && steps.partner.messages == 0
    finish: { outcome: no-action, message: "The partner answers again, and ${params.deadLetters} is empty." }
  - id: ours                              # waiting would not fix a wrong URL, a refusal or our own network
    when: >-
      !steps.partner.up && (!steps.control.reachable.orValue(true)
      || steps.partner.status >= 300 && steps.partner.status < 500 && !(steps.partner.status in [408, 429]))
    finish:
      outcome: handed-over
      message: The fault seems to be on our side (${steps.partner.says}). Check the URL, credentials, DNS, NAT and egress rules.
  - id: byHand
    when: "!steps.partner.up && size(steps.consumers.running) == 0"
    finish:
      outcome: handed-over
      message: >-
        The partner is down (${steps.partner.says}), and no Lambda consumer of ${steps.sources.names[0]} runs. Stop other
        consumers manually. Messages expire after ${counted(steps.queue.retentionHours, "hour")}. Start this again once it is
        back.
  - id: findingBack
    when: run.mode == "diagnose" && steps.partner.up
    finish:
      outcome: done
      message: >-
        The partner answers, and ${params.deadLetters} holds ${counted(steps.partner.messages, "dead letter")}. It would send them
        again, ${params.rate} a second. Check the consumer's log: did they fail because of the partner?
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Stop the consumers of ${steps.sources.names[0]} until the partner is back
      finding:
        object: ${steps.sources.names[0]}
        harm: ${counted(steps.partner.messages, "message")} of the queue ${steps.sources.names[0]} could not be processed.
        cause: The partner's service, which the consumers of ${steps.sources.names[0]} call, is down.
        evidence:
          - 'Its health check: ${steps.partner.says}'
          - >-
            The queue holds ${counted(steps.queue.messages, "message that expires", "messages that expire")} after
            ${counted(steps.queue.retentionHours, "hour")}.
        advice: Check its status page, open a ticket there, and see whether the queue also carries other work.
      message: >-
        The partner is down (${steps.partner.says}): ${counted(steps.partner.messages, "dead letter")}, and ${counted(steps.queue.messages,
        "message that expires", "messages that expire")} after ${counted(steps.queue.retentionHours, "hour")}. It would stop the consumers
        of ${steps.sources.names[0]} until the partner is back. Check its status page, open a ticket there, and see whether the queue also
        carries other work.

protect:
  - id: before
    action: aws.call
    with: { service: sqs, operation: GetQueueAttributes, params: { queueUrl: "${steps.queue.url}", attributeNames: [All] } }
    evidence: The queue before any change
    on-failure: continue                  # an installation may have no store for evidence

act:
  - id: buffer
    title: Buffer the work until the partner is back
    when: "!steps.partner.up"
    gate: >-
      The partner is down (${steps.partner.says}). Stop the consumers of ${steps.sources.names[0]}, and start them again
      once it has answered for ${params.steady}? If this approval has expired by then, you are asked again first. The
      retention of that queue and of ${params.deadLetters} is permanently set to 14 days. A message is lost only when it
      becomes 14 days old.
    steps:
      - id: queues
        foreach: { in: "[steps.queue.url, steps.partner.queueUrl]", as: url }
        steps:
          - id: retain
            title: Keep messages for 14 days
            action: aws.call
            with:
              service: sqs
              operation: SetQueueAttributes
              params: { queueUrl: "${url}", attributes: { MessageRetentionPeriod: "1209600" } }
            undo: { none: A shorter retention would delete the older messages. }
      - id: stop
        title: Stop the consumers
        run: queue-consumers-switch
        with: { mappings: "${steps.consumers.running}", enabled: false }
      - id: outage
        run: partner-await
        with: { url: "${steps.partner.url}", task: "${params.meanwhile}", steady: "${params.steady}" }
      - id: start
        title: Start the consumers again
        run: queue-consumers-switch
        with: { mappings: "${steps.consumers.running}", enabled: true }
  - id: canary
    run: queue-canary                     # needs approval if there are more than 20
    with: { name: "${params.deadLetters}", url: "${steps.partner.url}", steady: "${params.steady}" }
  - id: redrive
    run: queue-redrive                    # asks for approval again
    with: { name: "${params.deadLetters}", url: "${steps.partner.url}", rate: "${params.rate}", steady: "${params.steady}" }
  - id: drained
    finish:
      outcome: done
      message: >-
        The partner answers, and ${params.deadLetters} is empty. Look for duplicates at the partner.${steps.partner.up ? ""
        : " Both queues now keep messages for 14 days. Once the backlog is gone, you may set " + steps.sources.names[0] + " back to "
        + string(steps.queue.retentionHours) + " hours, and the dead-letter queue to " + string(steps.partner.retentionHours) + "."}
