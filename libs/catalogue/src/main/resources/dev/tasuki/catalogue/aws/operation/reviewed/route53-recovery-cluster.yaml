changes:
  UpdateRoutingControlState: { risk: dangerous, repeat: safe }
  UpdateRoutingControlStates: { risk: dangerous, repeat: safe }
