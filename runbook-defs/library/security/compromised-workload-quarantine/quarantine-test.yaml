block: quarantine-test
title: Test a connection from a pod that is to be quarantined
summary: Like connection-test, but for a known pod and known addresses, so that the approval of the quarantine can cover it.
parameters:
  namespace: { type: name, description: Its namespace }
  pod: { type: name, description: The pod that connects }
  addresses: { type: list, of: string, max: 5, description: "Each as HOST:PORT; empty if the pod cannot be tested" }
  await: { type: string, default: "", description: "The result to wait a few seconds for, open or closed; empty for one try" }
steps:
  - id: connect
    title: Connect from ${params.pod}
    when: run.mode == "execute" && size(params.addresses) > 0
    action: kubernetes.connect
    with: { namespace: "${params.namespace}", pod: "${params.pod}", addresses: "${params.addresses}", await: "${params.await}" }
    on-failure: continue
  - set: { open: "steps.connect.open.orValue([])" }
outputs:
  tested: steps.connect.hasValue()
  connects: size(vars.open) > 0
  blocked: steps.connect.hasValue() && size(vars.open) == 0
  established: steps.connect.established.orValue(0)
  summary: >-
    translated(size(vars.open) > 0 ? fill("Pod/{0} connects to {1}.", params.pod, vars.open.join(", "))
    : steps.connect.hasValue() ? fill("Pod/{0} cannot connect to {1}.", params.pod, params.addresses.join(", "))
    : fill("No connection was tested from Pod/{0}.", params.pod))
