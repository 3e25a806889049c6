changes:
  TagResource: { risk: reversible, repeat: safe }
  UntagResource: { risk: disruptive, repeat: safe }
