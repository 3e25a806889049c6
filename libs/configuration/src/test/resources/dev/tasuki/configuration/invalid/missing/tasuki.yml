accounts: { prod: { access-key-id: env:A } }
slack: {}
alerts: { main: {} }
policy: {}
