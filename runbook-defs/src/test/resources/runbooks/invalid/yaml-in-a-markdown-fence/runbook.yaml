```yaml
runbook: pasted
steps:
  - wait: 1s
```
