# Add this to the tasuki.yml of starters and workers.
workflows:
  billing.drain-queue:
    summary: Moves the messages of a queue aside.
    namespace: billing
    task-queue: ops
    type: DrainQueue
    risk: disruptive
    inputs: { queue: string }
    outputs: { moved: int, batch: string }
    undo: billing.refill-queue
  billing.refill-queue:
    summary: Puts a batch of messages back into its queue.
    namespace: billing
    task-queue: ops
    type: RefillQueue
    risk: reversible
    inputs: { queue: string, batch: string }
