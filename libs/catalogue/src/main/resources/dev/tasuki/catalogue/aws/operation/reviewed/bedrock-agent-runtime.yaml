reads: [Retrieve]
not-secret: ["*"]
secret: [KnowledgeBaseRetrievalResult.content]
