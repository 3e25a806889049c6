block: application-connects
title: Wait until the application works with its data
summary: The URL should be a page that reads the restored data. Its host must be among the probes of tasuki.yml.
parameters:
  url: { type: url, description: A page or health check of the application }
steps:
  - id: page
    title: The application answers
    action: http.probe
    with: { url: "${params.url}" }
    until: result.ok
    status: '${result.ok ? "the application answers" : "the application fails: " + listed(result.error, string(result.status))}'
    every: 5s
    stable: 10s
    within: 10m
