block: queue-consumers-switch
title: Switch the Lambda consumers of a queue off or on, one by one
parameters:
  mappings: { type: list, of: string, description: UUIDs of the event source mappings }
  enabled: { type: bool, description: Whether they are to run }
steps:
  - id: each
    foreach: { in: params.mappings, as: uuid, max: 10 }   # one at a time; more than 10 fail the step
    steps:
      - id: switch
        title: Switch the consumer on or off
        action: aws.call
        with: { service: lambda, operation: UpdateEventSourceMapping, params: { uuid: "${uuid}", enabled: "${params.enabled}" } }
        undo:                             # both ways end with consumers that run, as they did before
          - id: enable
            title: Switch the consumer on again
            action: aws.call
            with: { service: lambda, operation: UpdateEventSourceMapping, params: { uuid: "${uuid}", enabled: true } }
      - id: switched
        action: aws.call
        with: { service: lambda, operation: GetEventSourceMapping, params: { uuid: "${uuid}" } }
        keep: { phase: result.state }
        until: 'result.phase == (params.enabled ? "Enabled" : "Disabled")'
        status: the consumer is ${result.phase}
        every: 5s
        within: 5m
