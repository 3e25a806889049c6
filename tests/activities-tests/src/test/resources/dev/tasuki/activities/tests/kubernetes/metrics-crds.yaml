# Stands in for a metrics server: the same group, version, kinds and fields, served by the API server from what a test writes.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: pods.metrics.k8s.io
  annotations: { api-approved.kubernetes.io: "unapproved, for a test" }
spec:
  group: metrics.k8s.io
  scope: Namespaced
  names: { kind: PodMetrics, listKind: PodMetricsList, plural: pods, singular: pod }
  versions:
    - name: v1beta1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            timestamp: { type: string }
            window: { type: string }
            containers:
              type: array
              items:
                type: object
                properties:
                  name: { type: string }
                  usage: { type: object, additionalProperties: { type: string } }
