reads: [CheckAccessNotGranted, CheckNoNewAccess, CheckNoPublicAccess, ValidatePolicy]
not-secret: [policyDocument, existingPolicyDocument, newPolicyDocument]
