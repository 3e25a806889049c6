grants-access:
  - AssumeRole
  - AssumeRoleWithSAML
  - AssumeRoleWithWebIdentity
  - AssumeRoot
  - GetDelegatedAccessToken
  - GetFederationToken
  - GetSessionToken
  - GetWebIdentityToken
reads: [DecodeAuthorizationMessage]
