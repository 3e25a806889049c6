# Its schedule is one minute of each leap year, so the api has the least number of pods.
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: api-scaler
spec:
  scaleTargetRef:
    name: api
  minReplicaCount: <least>
  maxReplicaCount: 3
  pollingInterval: 2
  cooldownPeriod: 1
  triggers:
    - type: cron
      metadata: { timezone: UTC, start: "0 3 29 2 *", end: "1 3 29 2 *", desiredReplicas: "2" }
