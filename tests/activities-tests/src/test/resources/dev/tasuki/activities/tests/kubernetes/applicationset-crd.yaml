# The part of Argo CD's ApplicationSet that Tasuki reads.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: applicationsets.argoproj.io
spec:
  group: argoproj.io
  scope: Namespaced
  names: { kind: ApplicationSet, listKind: ApplicationSetList, plural: applicationsets, singular: applicationset }
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                generators: { type: array, items: &open { type: object, x-kubernetes-preserve-unknown-fields: true } }
                template: *open
                ignoreApplicationDifferences:
                  type: array
                  items:
                    type: object
                    properties:
                      name: { type: string }
                      jsonPointers: { type: array, items: { type: string } }
                      jqPathExpressions: { type: array, items: { type: string } }
