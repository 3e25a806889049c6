block: autosync-pause-end
title: Start the run that ends the pause when Git no longer has the fault
parameters:
  namespace: { type: name, description: Namespace of the Application }
  application: { type: name, description: Name of the Application }
  revision: { type: string, description: The revision at the pause }
  object: { type: string, default: "", description: The object that is fixed in the cluster }
  fix: { type: text, default: "", max: 24000, description: "The fix in Git as JSON, as git.trace gives it; empty for none" }
  steady: { type: duration, default: 5m, min: 5s, max: 1h, description: "Under 1m, Git is checked every 5 seconds instead of every minute" }
steps:
  - id: restore
    title: Open a pull request, and restore auto-sync once Git no longer has the fault
    run: argocd-autosync-restore
    wait: false
    with: { namespace: "${params.namespace}", application: "${params.application}", revision: "${params.revision}", object: "${params.object}",
            fix: "${params.fix}", every: '${unlessBrief(params.steady, "1m")}' }
