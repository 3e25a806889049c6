# The limit of the api stands in an Application that is in no repository. In the chart, the mailer has the same.
layouts:
  argocd: [chart, argocd-inline-values]
steps:
  - open: failing
  - alert: crashes
    hands-over: [valuesObject, <name>]
  - fixed: {}
    changes: []
