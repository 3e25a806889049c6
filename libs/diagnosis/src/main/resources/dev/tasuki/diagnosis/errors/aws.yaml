# The common errors of AWS APIs and those of STS, KMS, S3, SQS, DynamoDB and Secrets Manager, as the SDKs write them.
software: AWS
code-forms: ["An error occurred ({})", "api error {}", "Error Code: {}", "<Code>{}</Code>", "{}: *status code", "name={}"]
rows:
  - codes: ["no-credentials"]
    says:
      - "Unable to locate credentials"
      - "NoCredentialProviders"
      - "Unable to load credentials from any"
      - "Unable to load AWS credentials"
      - "Could not load credentials from any providers"
      - "no EC2 IMDS role found"
      - "failed to refresh cached credentials"
    fault: credentials
    en: The SDK finds no AWS credentials, as when the pod's service account has no role.
    ja: SDK が AWS の認証情報を取得できません。ServiceAccount にロールがない可能性があります。
    next: kubectl get serviceaccounts -o yaml
  - codes: ["ExpiredToken", "ExpiredTokenException", "TokenRefreshRequired"]
    says:
      - "security token included in the request is expired"
      - "The provided token has expired"
    fault: credentials
    en: The temporary AWS credentials have expired and were not refreshed.
    ja: AWS の一時認証情報が期限切れで、更新されていません。
    next: kubectl get serviceaccounts -o yaml
  - codes: ["InvalidClientTokenId", "UnrecognizedClientException", "InvalidAccessKeyId", "AuthFailure"]
    says:
      - "security token included in the request is invalid"
      - "Access Key Id you provided does not exist"
    fault: credentials
    en: AWS does not know the access key, which may be deleted or deactivated.
    ja: AWS がアクセスキーを認識できません。削除または無効化された可能性があります。
    next: kubectl describe pod POD
  - codes: ["SignatureDoesNotMatch", "InvalidSignatureException", "IncompleteSignature"]
    says:
      - "request signature we calculated does not match"
    fault: credentials
    en: The request's signature is wrong, usually because of a wrong secret key.
    ja: リクエストの署名が一致しません。多くの場合、シークレットキーの誤りが原因です。
    next: kubectl describe pod POD
  - codes: ["RequestTimeTooSkewed", "RequestExpired"]
    says:
      - "Signature expired: * is now earlier than"
      - "difference between the request time and the current time is too large"
    fault: configuration
    en: The node's clock differs too much from the clock of AWS.
    ja: ノードの時刻が AWS の時刻と大きくずれています。
    next: kubectl exec POD -- date -u
  - codes: ["web-identity-denied"]
    says:
      - "Not authorized to perform sts:AssumeRoleWithWebIdentity"
    fault: credentials
    en: The role's trust policy does not allow this service account.
    ja: ロールの信頼ポリシーが、この ServiceAccount を許可していません。
    next: kubectl get serviceaccounts -o yaml
  - codes: ["InvalidIdentityToken", "IDPRejectedClaim", "IDPCommunicationError"]
    says:
      - "No OpenIDConnect provider found in your account"
      - "Incorrect token audience"
    fault: credentials
    en: STS cannot verify the pod's token with the cluster's OIDC provider.
    ja: STS が、クラスターの OIDC プロバイダーで Pod のトークンを検証できません。
    next: aws iam list-open-id-connect-providers
  - codes: ["AccessDenied", "AccessDeniedException", "UnauthorizedOperation", "AuthorizationError", "AllAccessDisabled"]
    says:
      - "is not authorized to perform"
      - "AccessDenied: Access Denied"
      - "Access Denied (Service:"
    fault: caller
    en: An IAM or resource policy does not allow this action.
    ja: IAM ポリシーまたはリソースポリシーが、この操作を許可していません。
    next: kubectl get serviceaccounts -o yaml
  - codes: ["explicit-deny"]
    says:
      - "is not authorized to perform*with an explicit deny"
    fault: caller
    en: A policy explicitly denies this action, whatever the role allows.
    ja: ロールの許可にかかわらず、ポリシーがこの操作を明示的に拒否しています。
    next: kubectl get serviceaccounts -o yaml
  - codes: ["ThrottlingException", "Throttling", "TooManyRequestsException", "RequestLimitExceeded", "RequestThrottled", "SlowDown"]
    says:
      - ": Rate exceeded"
      - "Rate exceeded (Service:"
      - "Please reduce your request rate"
      - "retry quota exceeded"
    fault: server
    en: AWS throttles the calls because they exceed a rate limit.
    ja: 呼び出しがレート制限を超え、AWS にスロットリングされています。
    next: kubectl logs POD --tail=200
  - codes: ["throughput-exceeded"]
    says:
      - "ProvisionedThroughputExceededException"
      - "level of configured provisioned throughput"
      - "Throughput exceeds the current capacity"
    fault: server
    en: A DynamoDB table or Kinesis stream gets more traffic than its capacity.
    ja: DynamoDB のテーブルまたは Kinesis のストリームが、キャパシティを超えています。
    next: kubectl logs POD --tail=200
  - codes: ["LimitExceededException", "ServiceQuotaExceededException", "OverLimit", "ItemCollectionSizeLimitExceededException"]
    fault: server
    en: A quota of the AWS account or resource is reached.
    ja: AWS のアカウントまたはリソースのクォータに達しています。
    next: kubectl logs POD --tail=200
  - codes: ["ServiceUnavailable", "InternalFailure", "InternalError", "ServiceUnavailableException", "KMSInternalException"]
    says:
      - "We encountered an internal error. Please try again"
    fault: server
    symptom: true
    en: The AWS service reports a failure on its own side.
    ja: AWS のサービス側で障害が発生しています。
    next: kubectl logs POD --tail=200
  - codes: ["KMSInvalidStateException", "DisabledException", "KMS.DisabledException", "KMS.KMSInvalidStateException", "KeyUnavailableException"]
    says:
      - "arn:aws:kms:* is disabled"
      - "arn:aws:kms:* is pending deletion"
    fault: server
    en: The KMS key is disabled, pending deletion or unavailable.
    ja: KMS キーが無効、削除待ち、または利用できない状態です。
    next: kubectl logs POD --tail=200
  - codes: ["InvalidCiphertextException", "IncorrectKeyException", "InvalidKeyUsageException", "DecryptionFailure"]
    fault: caller
    en: The data cannot be decrypted with this KMS key or encryption context.
    ja: この KMS キーまたは暗号化コンテキストでは、データを復号できません。
    next: kubectl logs POD --tail=200
  - codes: ["NoSuchBucket"]
    says:
      - "The specified bucket does not exist"
    fault: configuration
    en: The S3 bucket that the program uses does not exist.
    ja: プログラムが使う S3 バケットが存在しません。
    next: aws s3api list-buckets
  - codes: ["NoSuchKey", "NoSuchVersion", "NoSuchUpload"]
    says:
      - "The specified key does not exist"
    fault: input
    en: A requested S3 object does not exist.
    ja: 要求された S3 オブジェクトが存在しません。
  - codes: ["PermanentRedirect", "AuthorizationHeaderMalformed", "IllegalLocationConstraintException"]
    says:
      - "must be addressed using the specified endpoint"
    fault: configuration
    en: The client is set to another region than that of the bucket.
    ja: クライアントのリージョン設定が、バケットのリージョンと異なります。
    next: kubectl describe pod POD
  - codes: ["no-region"]
    says:
      - "You must specify a region"
      - "Region is missing"
      - "MissingRegion"
      - "Unable to load region from any"
      - "Invalid Configuration: Missing Region"
    fault: configuration
    en: No AWS region is set for the SDK.
    ja: SDK に AWS のリージョンが設定されていません。
    next: kubectl describe pod POD
  - codes: ["QueueDoesNotExist", "AWS.SimpleQueueService.NonExistentQueue"]
    says:
      - "The specified queue does not exist"
    fault: configuration
    en: The SQS queue does not exist in this account and region.
    ja: このアカウントとリージョンに、その SQS キューが存在しません。
    next: aws sqs list-queues
  - codes: ["ReceiptHandleIsInvalid", "MessageNotInflight"]
    says:
      - "The receipt handle has expired"
    fault: caller
    en: A message was handled for longer than the queue's visibility timeout.
    ja: メッセージの処理時間が、キューの可視性タイムアウトを超えています。
    next: kubectl logs POD --tail=200
  - codes: ["ParameterNotFound", "ResourceNotFoundException"]
    says:
      - "ResourceNotFoundException: Requested resource not found"
      - "Requested resource not found (Service:"
      - "Secrets Manager can't find the specified secret"
    fault: configuration
    en: A table, secret, parameter or other resource does not exist in this account and region.
    ja: テーブル、シークレット、パラメーターなどのリソースが、このアカウントとリージョンに存在しません。
    next: kubectl describe pod POD
  - codes: ["ConditionalCheckFailedException"]
    says:
      - "The conditional request failed"
    fault: input
    en: The condition of a DynamoDB write was not met.
    ja: DynamoDB の書き込み条件が満たされませんでした。
  - codes: ["TransactionConflictException", "TransactionCanceledException"]
    fault: server
    symptom: true
    en: A DynamoDB transaction was cancelled by a conflict or a failed condition.
    ja: 競合または条件の不成立により、DynamoDB のトランザクションが取り消されました。
    next: kubectl logs POD --tail=200
  - codes: ["EntityTooLarge", "InvalidParameterValue", "MissingParameter", "InvalidParameterCombination"]
    says:
      - "An error occurred (ValidationException)"
      - "api error ValidationException"
      - "Item size has exceeded the maximum allowed size"
      - "provided key element does not match the schema"
    fault: caller
    en: AWS rejects the parameters or the size of the program's request.
    ja: リクエストのパラメーターまたはサイズが不正なため、AWS に拒否されています。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["endpoint-unreachable"]
    says:
      - "Could not connect to the endpoint URL"
      - "Connect timeout on endpoint URL"
      - "Read timeout on endpoint URL"
      - "Unable to execute HTTP request"
      - "ApiCallTimeoutException"
    fault: network
    en: The SDK cannot reach the AWS endpoint or gets no answer from it.
    ja: SDK が AWS のエンドポイントに到達できないか、応答がありません。
    next: kubectl get networkpolicies
