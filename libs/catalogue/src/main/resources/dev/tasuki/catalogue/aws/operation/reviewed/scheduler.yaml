changes:
  UpdateSchedule: { risk: disruptive, repeat: token }
