block: connection-test
title: Test a connection from a pod
summary: >-
  After an approval, connects by TCP from a container that it adds to a running pod. It needs the image "netcheck" under "pods" in tasuki.yml, with
  debug: true. Without that, or if the test is denied or cannot run, the run goes on, and "tested" is false.
parameters:
  namespace: { type: name, description: The namespace of the caller }
  from: { type: string, description: The kind and name of the workload or pod that calls }
  to: { type: string, default: "", description: "HOST:PORT; empty for the cluster's API and DNS" }
  await: { type: string, default: "", description: "The result to wait a few seconds for, open or closed; empty for one try" }
steps:
  - id: origin
    title: Choose the pod
    action: kubernetes.pod-path
    with: { namespace: "${params.namespace}", from: "${params.from}", to: "${params.to}" }
    timeout: 30s
    on-failure: continue
  - id: connect
    title: Test the connection from ${params.from} (optional)
    when: run.mode == "execute" && steps.origin.testable.orValue(false)
    action: kubernetes.connect
    with: { namespace: "${params.namespace}", pod: "${steps.origin.pod.value()}", addresses: "${steps.origin.addresses.value()}",
            await: "${params.await}" }
    on-failure: continue
  - set: { open: "steps.connect.open.orValue([])", closed: "steps.connect.closed.orValue([])" }
outputs:
  tested: steps.connect.hasValue()
  connects: size(vars.open) > 0
  blocked: steps.connect.hasValue() && size(vars.open) == 0
  established: steps.connect.established.orValue(0)
  summary: >-
    translated(size(vars.open) > 0 ? fill("{0} connects to {1}.", params.from, vars.open.join(", "))
    : steps.connect.hasValue() ? fill("{0} cannot connect to {1}.", params.from, vars.closed.join(", "))
    : fill("No connection was tested from {0}; that needs a running pod, and a working image netcheck in tasuki.yml.", params.from))
