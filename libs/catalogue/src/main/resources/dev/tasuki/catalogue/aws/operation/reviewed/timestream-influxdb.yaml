not-secret: [username]
changes:
  UpdateDbInstance: { risk: disruptive, repeat: safe }
