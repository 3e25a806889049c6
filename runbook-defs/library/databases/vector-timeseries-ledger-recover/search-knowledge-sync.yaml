block: search-knowledge-sync
title: Resync a Bedrock knowledge base after approval
summary: The vectors are generated from the documents, so the documents are their backup. Ends the run in diagnose mode.
region: ${params.region}
parameters:
  id: { type: string, description: Of the knowledge base }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: knowledge
    action: aws.call
    with: { service: bedrock-agent, operation: GetKnowledgeBase,
            params: { knowledgeBaseId: "${params.id}" } }
    evidence: The knowledge base
    keep: { status: result.knowledgeBase.status, reasons: result.knowledgeBase.failureReasons }
  - assert: steps.knowledge.status == "ACTIVE"
    message: >-
      ${params.id} is ${steps.knowledge.status} (${listed(steps.knowledge.reasons, "AWS gives no reason")}). Check its
      role and its vector store.
  - id: sources
    action: aws.call
    with: { service: bedrock-agent, operation: ListDataSources, complete: true,
            params: { knowledgeBaseId: "${params.id}" } }
    keep: { ids: "result.dataSourceSummaries.map(s, s.dataSourceId)", names: "result.dataSourceSummaries.map(s, s.name)" }
  - assert: size(steps.sources.ids) > 0
    message: ${params.id} has no data source.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Sync the knowledge base ${params.id}
      message: >-
        ${params.id} is active. It would sync ${steps.sources.names.join(", ")}, which reads what is new, changed or has failed.
        Check whether the documents are intact. If the index itself was lost, recreate the data sources.
  - id: each
    title: Sync each data source
    gate: >-
      Sync ${steps.sources.names.join(", ")}? Embedding costs money, and the vectors of documents that are gone are
      deleted.
    foreach: { in: steps.sources.ids, as: source }
    steps:
      - id: sync
        title: Sync ${source}
        action: aws.call
        with: { service: bedrock-agent, operation: StartIngestionJob,
                params: { knowledgeBaseId: "${params.id}", dataSourceId: "${source}" } }
        keep: { job: result.ingestionJob.ingestionJobId }
        undo: { none: The vectors are generated from the documents. }
      - id: synced
        action: aws.call
        with: { service: bedrock-agent, operation: GetIngestionJob,
                params: { knowledgeBaseId: "${params.id}", dataSourceId: "${source}",
                          ingestionJobId: "${steps.sync.job}" } }
        keep: { status: result.ingestionJob.status, failed: result.ingestionJob.statistics.numberOfDocumentsFailed }
        until: result.status in ["COMPLETE", "FAILED", "STOPPED"]
        status: 'the sync is ${result.status}; failed documents: ${result.failed}'
        every: 1m
        within: 6h
      - assert: steps.synced.status == "COMPLETE" && steps.synced.failed == 0
        message: >-
          The sync of ${source} is ${steps.synced.status}, and ${counted(steps.synced.failed, "document has", "documents have")} failed.
          Check its warnings.
        on-failure: hold
