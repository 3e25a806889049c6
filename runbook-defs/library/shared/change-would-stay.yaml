block: change-would-stay
title: Hand over if a controller would revert a change
summary: Ends the run with the place to edit. If the controllers cannot be read, the run goes on, and its approval request says so.
parameters:
  apiVersion: { type: string, default: "", description: Its group and version; empty for a kind of Kubernetes itself }
  namespace: { type: string, default: "", description: Its namespace; empty for a kind that has none }
  object: { type: string, description: Its kind and name }
  field: { type: string, description: A JSON Pointer }
steps:
  - id: control
    title: Check that no controller would revert the change
    action: kubernetes.controllers
    with: { apiVersion: "${params.apiVersion}", kind: '${params.object.split("/")[0]}', namespace: "${params.namespace}",
            name: '${params.object.split("/")[1]}', field: "${params.field}" }
    on-failure: continue
  - id: controlled
    when: steps.control.reverts.orValue(false)
    finish: { outcome: handed-over, message: "${params.field} of ${params.object} was not changed. ${steps.control.where.value().en}" }
