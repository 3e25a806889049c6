changes:
  RegisterScalableTarget: { risk: disruptive, repeat: safe }
