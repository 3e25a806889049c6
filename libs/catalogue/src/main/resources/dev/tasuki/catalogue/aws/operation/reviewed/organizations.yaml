not-secret: ["*"]
changes:
  AttachPolicy:
    risk: dangerous
    repeat: safe
    done: [DuplicatePolicyAttachmentException]
    undo: { by: DetachPolicy, with: [policyId, targetId], asked: true }
  DetachPolicy: { risk: dangerous, repeat: safe, done: [PolicyNotAttachedException] }
