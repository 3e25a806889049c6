runbook-settings: {}
