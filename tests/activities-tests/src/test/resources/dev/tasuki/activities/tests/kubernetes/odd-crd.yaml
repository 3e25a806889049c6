# A schema with all that makes reading hard: fields that nobody declared, either of two types, and a whole object within.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: odds.tasuki.test
spec:
  group: tasuki.test
  scope: Namespaced
  names: { kind: Odd, listKind: OddList, plural: odds, singular: odd }
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                port: { x-kubernetes-int-or-string: true }
                anything: { x-kubernetes-preserve-unknown-fields: true }
                template:
                  type: object
                  x-kubernetes-embedded-resource: true
                  x-kubernetes-preserve-unknown-fields: true
