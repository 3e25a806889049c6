clusters:
  two-ways: { context: a, in-cluster: true }
  nowhere: { eks: { cluster: prod } }
  open: { context: a, endpoint: "http://api.example.com", change: { context: b } }
  same: { context: a, change: { context: a } }
  nobody: { context: a, change: {} }
  no-role: { region: eu-west-1, eks: { cluster: prod, role: admin }, endpoint: "https://api.example.com", certificate-authority: ca.pem }
  no-certificate: { context: a, certificate-authority-data: "%%%" }
  twice: { context: a, certificate-authority: ca.pem, certificate-authority-data: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0t }
  maybe: { in-cluster: perhaps }
  changes: { context: a, change: { contxt: b, context: c } }
