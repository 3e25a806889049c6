block: quarantine-test
title: Have a responder test a quarantine, and end the run unless it holds
summary: Tasuki itself runs nothing in a pod that may be compromised.
parameters:
  namespace: { type: name, description: Its namespace }
  pod: { type: name, description: Name of the pod }
  node: { type: string, description: Its node }
  secrets: { type: text, description: The Secrets that it can read }
steps:
  - id: tested
    title: Test the quarantine
    ask:
      who: ["@owner"]
      text: >-
        ${params.namespace}/${params.pod} is NOT contained until it is tested. Try a new connection from it to an address that it
        used to reach, such as: kubectl debug -it -n ${params.namespace} ${params.pod} --image=busybox -- nc -w 3 ADDRESS PORT.
        Then check with netstat there that its earlier connections have ended.
      fields:
        blocked: { type: bool, description: "New connections fail, and the earlier ones have ended" }
      within: 1h
    on-timeout: continue
  - id: leaks
    when: "!steps.tested.blocked.orValue(false)"
    finish:
      outcome: handed-over
      message: >-
        The pods are in quarantine but NOT contained: ${steps.tested.blocked.hasValue() ? "the test found a connection" : "nobody has
        tested it"}. Isolate ${params.node} with compromised-node-isolate. Then rotate the Secrets (${listed(params.secrets, "none")}),
        and contain the pods' roles.
