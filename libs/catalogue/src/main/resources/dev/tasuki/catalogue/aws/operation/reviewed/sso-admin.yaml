changes:
  DeleteAccountAssignment:
    risk: dangerous
    repeat: safe
    undo: { by: CreateAccountAssignment, with: [instanceArn, permissionSetArn, principalId, principalType, targetId, targetType], asked: true }
  CreateAccountAssignment: { risk: dangerous, repeat: safe }
