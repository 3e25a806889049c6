looks:
  requests: { by: ListRequestedServiceQuotaChangeHistoryByQuota, with: { serviceCode: "${params.serviceCode}", quotaCode: "${params.quotaCode}" } }
changes:
  RequestServiceQuotaIncrease:
    risk: reversible
    repeat: probe
    look: requests
    probe:
      happened: "result.requestedQuotas.exists_one(r, r.created >= since && r.desiredValue == double(params.desiredValue))"
      not-happened: result.requestedQuotas.all(r, r.created < since)
      answer: { requestedQuota: "${result.requestedQuotas.filter(r, r.created >= since && r.desiredValue == double(params.desiredValue))[0]}" }
