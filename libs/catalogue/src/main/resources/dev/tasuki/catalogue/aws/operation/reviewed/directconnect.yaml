secret: [cak, customerRouterConfig]
changes:
  StartBgpFailoverTest:
    risk: dangerous
    repeat: ask
    undo: { by: StopBgpFailoverTest, with: [virtualInterfaceId] }
  StopBgpFailoverTest: { risk: disruptive, repeat: safe }
