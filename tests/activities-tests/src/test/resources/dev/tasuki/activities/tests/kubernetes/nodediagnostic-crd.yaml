# The part of the EKS node monitoring agent's NodeDiagnostic that hands read and set, in its own shape: cluster-wide, named after the node, with its status as a subresource.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: nodediagnostics.eks.amazonaws.com
spec:
  group: eks.amazonaws.com
  scope: Cluster
  names: { kind: NodeDiagnostic, listKind: NodeDiagnosticList, plural: nodediagnostics, singular: nodediagnostic }
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources: { status: {} }
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                logCapture:
                  type: object
                  required: [destination]
                  properties:
                    destination: { type: string }
                    categories:
                      type: array
                      default: [All]
                      items: { type: string, enum: [Base, Device, Networking, Runtime, System, All] }
            status:
              type: object
              properties:
                captureStatuses:
                  type: array
                  items:
                    type: object
                    required: [state, type]
                    properties:
                      type: { type: string }
                      state:
                        type: object
                        properties:
                          running:
                            type: object
                            required: [startedAt]
                            properties: { startedAt: { type: string, format: date-time } }
                          completed:
                            type: object
                            required: [finishedAt, message, reason, startedAt]
                            properties:
                              finishedAt: { type: string, format: date-time }
                              startedAt: { type: string, format: date-time }
                              message: { type: string }
                              reason: { type: string }
