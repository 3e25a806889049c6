changes:
  UpdateAccountSettings: { risk: disruptive, repeat: safe }
