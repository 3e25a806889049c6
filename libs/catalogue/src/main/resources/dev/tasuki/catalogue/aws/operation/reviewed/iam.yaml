reads: [SimulateCustomPolicy, SimulatePrincipalPolicy]
grants-access:
  - CreateAccessKey
  - CreateServiceSpecificCredential
  - CreateVirtualMFADevice
  - ResetServiceSpecificCredential
  - SendDelegationToken
not-secret: [removePrivateKey]
changes:
  GenerateCredentialReport: { risk: temporary, repeat: safe, no-undo: It only runs an analysis. }
  GenerateServiceLastAccessedDetails: { risk: temporary, repeat: safe, no-undo: It only runs an analysis. }
  UpdateAccessKey: { risk: dangerous, repeat: safe }
  DeleteAccessKey: { risk: irreversible, repeat: safe, done: [NoSuchEntity] }
  DeleteLoginProfile: { risk: dangerous, repeat: safe, done: [NoSuchEntity] }
  DetachUserPolicy: { risk: dangerous, repeat: safe, done: [NoSuchEntity] }
  DetachRolePolicy: { risk: dangerous, repeat: safe, done: [NoSuchEntity] }
  PutUserPolicy: { risk: dangerous, repeat: safe }
  PutRolePolicy: { risk: dangerous, repeat: safe }
  DeleteUserPolicy: { risk: irreversible, repeat: safe, done: [NoSuchEntity] }
  DeleteRolePolicy: { risk: irreversible, repeat: safe, done: [NoSuchEntity] }
  DeleteUser: { risk: irreversible, repeat: safe, done: [NoSuchEntity] }
  UpdateOpenIDConnectProviderThumbprint: { risk: dangerous, repeat: safe }
