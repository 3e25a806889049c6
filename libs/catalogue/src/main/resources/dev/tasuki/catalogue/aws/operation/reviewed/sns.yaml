reads: [CheckIfPhoneNumberIsOptedOut]
not-secret: [phoneNumber, phoneNumbers]
# The address of a webhook often holds its key.
secret:
  - Subscription.endpoint
  - GetSubscriptionAttributesResponse.attributes
  - "*PlatformApplication*Input.attributes"
