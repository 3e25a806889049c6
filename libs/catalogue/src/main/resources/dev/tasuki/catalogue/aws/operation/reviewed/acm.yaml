answers-secret: [ExportCertificate]
looks:
  certificate: { by: DescribeCertificate, with: { certificateArn: "${params.certificateArn}" } }
changes:
  RenewCertificate: { risk: reversible, repeat: ask }
  # Without certificateArn each call makes a certificate.
  ImportCertificate: { risk: dangerous, repeat: ask }
  # Its token is none that the SDK fills in.
  RequestCertificate: { risk: reversible, repeat: ask }
  RevokeCertificate:
    risk: irreversible
    repeat: safe
    look: certificate
    facts: { serial: result.certificate.serial, domain: result.certificate.domainName }
