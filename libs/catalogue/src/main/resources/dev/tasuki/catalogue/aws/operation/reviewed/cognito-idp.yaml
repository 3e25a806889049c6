grants-access:
  - AdminInitiateAuth
  - AdminRespondToAuthChallenge
  - AssociateSoftwareToken
  - GetTokensFromRefreshToken
  - InitiateAuth
  - RespondToAuthChallenge
not-secret: [clientId, username, value]
secret: [providerDetails]
changes:
  # It sends the user a message.
  GetUserAttributeVerificationCode: { risk: dangerous, repeat: ask }
