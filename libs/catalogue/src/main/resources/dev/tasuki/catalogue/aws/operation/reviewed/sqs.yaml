changes:
  SetQueueAttributes: { risk: disruptive, repeat: safe }
  # It hides messages from their consumers, and counts towards the dead-letter queue.
  ReceiveMessage: { risk: disruptive, repeat: ask }
  # A second call would also take the messages that have come since.
  StartMessageMoveTask: { risk: dangerous, repeat: ask }
  PurgeQueue: { risk: irreversible, repeat: ask }
  CancelMessageMoveTask: { risk: disruptive, repeat: safe }
