# The part of Argo CD's Application that hands read and set, in the shape of Argo CD's own: no status subresource, and unknown fields are forgotten.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: applications.argoproj.io
spec:
  group: argoproj.io
  scope: Namespaced
  names: { kind: Application, listKind: ApplicationList, plural: applications, singular: application }
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          required: [metadata, spec]
          properties:
            apiVersion: { type: string }
            kind: { type: string }
            metadata: { type: object }
            operation:
              type: object
              properties:
                info: &info
                  type: array
                  items:
                    type: object
                    required: [name, value]
                    properties: { name: { type: string }, value: { type: string } }
                initiatedBy: &initiatedBy
                  type: object
                  properties: { automated: { type: boolean }, username: { type: string } }
                retry: &retry
                  type: object
                  properties: { limit: { type: integer, format: int64 } }
                sync: &sync
                  type: object
                  properties:
                    dryRun: { type: boolean }
                    prune: { type: boolean }
                    revision: { type: string }
                    revisions: { type: array, items: { type: string } }
                    syncOptions: { type: array, items: { type: string } }
                    resources:
                      type: array
                      items:
                        type: object
                        required: [kind, name]
                        properties:
                          { group: { type: string }, kind: { type: string }, name: { type: string }, namespace: { type: string } }
                    syncStrategy:
                      type: object
                      properties:
                        apply: { type: object, properties: { force: { type: boolean } } }
                        hook: { type: object, properties: { force: { type: boolean } } }
                    source: &source
                      type: object
                      required: [repoURL]
                      properties:
                        repoURL: { type: string }
                        path: { type: string }
                        chart: { type: string }
                        targetRevision: { type: string }
                        ref: { type: string }
                        helm: &open { type: object, x-kubernetes-preserve-unknown-fields: true }
                        kustomize: *open
                        directory: *open
                    sources: &sources { type: array, items: *source }
            spec:
              type: object
              properties:
                project: { type: string }
                destination: *open
                ignoreDifferences: { type: array, items: { type: object, x-kubernetes-preserve-unknown-fields: true } }
                source: *source
                sources: *sources
                syncPolicy:
                  type: object
                  properties:
                    syncOptions: { type: array, items: { type: string } }
                    retry: *retry
                    automated:
                      type: object
                      properties:
                        enabled: { type: boolean }
                        prune: { type: boolean }
                        selfHeal: { type: boolean }
            status:
              type: object
              properties:
                sync:
                  type: object
                  properties: { status: { type: string }, revision: { type: string }, revisions: { type: array, items: { type: string } } }
                resources:
                  type: array
                  items: { type: object, x-kubernetes-preserve-unknown-fields: true }
                history:
                  type: array
                  items:
                    type: object
                    required: [id]
                    properties:
                      id: { type: integer, format: int64 }
                      deployStartedAt: { type: string, format: date-time }
                      deployedAt: { type: string, format: date-time }
                      revision: { type: string }
                      revisions: { type: array, items: { type: string } }
                      source: *source
                      sources: *sources
                operationState:
                  type: object
                  required: [operation, phase, startedAt]
                  properties:
                    phase: { type: string }
                    message: { type: string }
                    startedAt: { type: string, format: date-time }
                    finishedAt: { type: string, format: date-time }
                    operation:
                      type: object
                      properties: { info: *info, initiatedBy: *initiatedBy, retry: *retry, sync: *sync }
                    syncResult: { type: object, x-kubernetes-preserve-unknown-fields: true }
