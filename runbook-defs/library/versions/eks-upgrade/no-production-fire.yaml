guard: no-production-fire
title: No other critical alert fires in production
parameters:
  except: { type: list, of: string, default: [], description: Names of the alerts that this run is about }
steps:
  - id: critical
    when: target.environment == "production"
    action: alertmanager.query
    with: { matchers: { severity: critical } }
    keep:                                 # an alert that names no cluster may be about this one
      names: >-
        (result.count > size(result.alerts) ? result.names : distinct(result.alerts
        .filter(a, target.kind != "cluster" || a.labels[?"cluster"].orValue(target.name) in [target.name, target.eks])
        .map(a, a.name))).filter(name, !(name in params.except))
    timeout: 1m
    on-failure: continue
  - assert: failure.critical in ["", "invalid"]     # "invalid": tasuki.yml names no Alertmanager to ask
    message: Alertmanager cannot be read (${failure.critical}), so it is unknown whether production has an incident.
  - assert: size(steps.critical.names.orValue([])) == 0
    message: >-
      Critical alerts fire in ${target.name}: ${steps.critical.names.orValue([]).join(", ")}.
      Resolve or silence them first.
