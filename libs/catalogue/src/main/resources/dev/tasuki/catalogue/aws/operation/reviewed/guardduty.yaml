not-secret: [comments, email, ipAddressV4, ipAddressV6, privateIpAddress]
changes:
  CreateSampleFindings: { risk: reversible, repeat: safe }
  # It can switch detection off.
  UpdateDetector: { risk: dangerous, repeat: safe }
