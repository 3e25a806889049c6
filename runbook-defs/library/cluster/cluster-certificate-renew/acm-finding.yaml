block: acm-finding
title: Report why ACM has not renewed a certificate, and end the run
parameters:
  arn: { type: string, description: Of the certificate }
steps:
  - id: acm
    action: aws.call
    with: { service: acm, operation: DescribeCertificate, region: '${params.arn.split(":")[3]}',
            params: { certificateArn: "${params.arn}" } }
  - set:
      it: steps.acm.certificate
      records: >-
        steps.acm.certificate.renewalSummary.domainValidationOptions.filter(o, o.validationStatus != "SUCCESS")
        .map(o, o.resourceRecord.name + " " + o.resourceRecord.value).join(", ")
  - id: finding
    finish:
      outcome: handed-over
      message: >-
        The certificate of ${vars.it.domainName} (${vars.it.type}) expires at ${vars.it.notAfter}; resources that use it:
        ${size(vars.it.inUseBy)}. Renewal: ${listed(vars.it.renewalSummary.renewalStatus, "not begun")}. If it is IMPORTED, import a new one
        into the same ARN. Otherwise make sure that CAA records allow Amazon, and that these CNAME records exist: ${listed(vars.records,
        "none is known to lack")}.
