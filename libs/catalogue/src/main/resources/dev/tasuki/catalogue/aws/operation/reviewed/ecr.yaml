reads: [BatchCheckLayerAvailability, ValidatePullThroughCacheRule]
grants-access: [GetAuthorizationToken, GetDownloadUrlForLayer]
changes:
  PutImage: { risk: disruptive, repeat: safe, done: [ImageAlreadyExistsException] }
  UpdateImageStorageClass: { risk: disruptive, repeat: safe }
