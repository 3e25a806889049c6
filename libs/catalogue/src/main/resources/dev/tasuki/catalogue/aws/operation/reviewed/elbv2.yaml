changes:
  DeregisterTargets:
    risk: disruptive
    repeat: safe
    undo: { by: RegisterTargets, with: [targetGroupArn, targets], asked: true }
  RegisterTargets:
    risk: disruptive
    repeat: safe
    undo: { by: DeregisterTargets, with: [targetGroupArn, targets], asked: true }
