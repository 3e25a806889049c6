block: quota-find
title: Find one quota of a service
summary: Ends the run as handed-over unless exactly one fits.
region: ${params.region}
parameters:
  service: { type: string, description: The service's code in Service Quotas }
  quota: { type: string, description: "Its code, or a part of its name" }
  usage: { type: string, description: Or the Resource and Class of its metric }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: quotas
    action: aws.call
    with: { service: service-quotas, operation: ListServiceQuotas, limit: 5000,
            params: { serviceCode: "${params.service}", maxResults: 100,
                      quotaCode: "${optional.ofNonZeroValue(params.quota.startsWith('L-') ? params.quota : '')}" } }
    keep:
      cut: result.truncated
      found: >-
        chunks(result.quotas.filter(q, params.usage == ""
        ? q.quotaCode == params.quota || q.quotaName.lowerAscii().contains(params.quota.lowerAscii())
        : ["Resource", "Class"].map(key, q.usageMetric.metricDimensions[?key].orValue("")).join(" ") == params.usage), [5])[?0]
        .orValue([]).map(q, dyn(q))
    on-failure: continue
  - id: readable
    assert: failure.quotas in ["", "not-found"]
    message: The quotas of ${params.service} cannot be read (${failure.quotas}). Check Tasuki's permissions, and start again.
  - id: partly                            # its default may not be its value
    when: steps.quotas.cut.orValue(false) && size(steps.quotas.found.orValue([])) == 0
    finish:
      outcome: handed-over
      message: Not all quotas of ${params.service} could be read, and none of the others fits. Give the code of the quota as "quota".
  - id: defaults                          # the first list leaves out the quotas that have only a default
    when: size(steps.quotas.found.orValue([])) == 0
    action: aws.call
    with: { service: service-quotas, operation: ListAWSDefaultServiceQuotas, limit: 5000, complete: true,
            params: { serviceCode: "${params.service}", maxResults: 100 } }
    keep:
      found: >-
        chunks(result.quotas.filter(q, params.usage != ""
        ? ["Resource", "Class"].map(key, q.usageMetric.metricDimensions[?key].orValue("")).join(" ") == params.usage
        : q.quotaCode == params.quota || q.quotaName.lowerAscii().contains(params.quota.lowerAscii())), [5])[?0]
        .orValue([]).map(q, dyn(q))
    on-failure: continue
  - when: failure.defaults == "not-found"
    steps:
      - id: services
        action: aws.call
        with: { service: service-quotas, operation: ListServices, limit: 1000, complete: true,
                params: { maxResults: 100 } }
        keep:
          alike: >-
            result.services.filter(s, (s.serviceCode + s.serviceName).lowerAscii().replace(" ", "").replace("-", "")
            .contains(params.service.replace("-", ""))).map(s, s.serviceCode + " (" + s.serviceName + ")")
      - id: noService
        finish:
          outcome: handed-over
          message: >-
            Service Quotas has no service ${params.service}. Start again with its code as "service". Similar ones:
            ${listed(chunks(steps.services.alike, [5])[?0].orValue([]), "none; aws service-quotas list-services lists all")}.
  - set: { found: "steps.quotas.found.orValue([]) + steps.defaults.found.orValue([])" }
  - id: notOne
    when: size(vars.found) != 1
    finish:
      outcome: handed-over
      message: >-
        Give the code of one quota of ${params.service} as "quota". The first that fit: ${listed(vars.found.map(q, string(q.quotaCode)
        + " " + string(q.quotaName)), failure.defaults == "" ? "none" : "unknown, since the default quotas could not be read")}.
outputs:
  quota: vars.found[0]
