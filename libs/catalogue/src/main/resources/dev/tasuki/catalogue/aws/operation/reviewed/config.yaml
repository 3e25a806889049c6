reads: [SelectAggregateResourceConfig, SelectResourceConfig]
changes:
  StartConfigurationRecorder: { risk: disruptive, repeat: safe }
  StopConfigurationRecorder:
    risk: dangerous
    repeat: safe
    undo: { by: StartConfigurationRecorder, with: [configurationRecorderName], asked: true }
  PutConfigurationRecorder: { risk: disruptive, repeat: safe }
  PutDeliveryChannel: { risk: disruptive, repeat: safe }
  DeleteDeliveryChannel: { risk: dangerous, repeat: safe, done: [NoSuchDeliveryChannelException] }
