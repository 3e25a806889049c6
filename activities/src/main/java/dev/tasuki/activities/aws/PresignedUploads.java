package dev.tasuki.activities.aws;

import dev.tasuki.activities.aws.limit.ChangeLimits;
import dev.tasuki.activities.kubernetes.node.Uploads;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.runbook.iam.SessionPolicies;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4FamilyHttpSigner;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.HttpSigner;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;

/** Signs PUTs to S3 as the account of a target. */
public final class PresignedUploads implements Uploads {
  private static final Duration VALID = Duration.ofHours(1);

  private final ConfiguredAccounts accounts;
  private final Clock clock;

  public PresignedUploads(ConfiguredAccounts accounts, Clock clock) {
    this.accounts = accounts;
    this.clock = clock;
  }

  @Override
  public String url(Target target, String bucket, String key) {
    Account account = accounts.of(target);
    String region = accounts.region(target);
    SdkHttpRequest request =
        SdkHttpRequest.builder()
            .method(SdkHttpMethod.PUT)
            .uri(
                account
                    .endpoint()
                    .map(endpoint -> URI.create(endpoint + "/" + bucket + "/" + key))
                    .orElseGet(() ->
                        URI.create(
                            "https://%s.s3.%s.%s/%s"
                                .formatted(bucket, region, suffix(region), key))))
            .build();
    AwsCredentialsIdentity identity = resolved(account, region, bucket);
    return AwsV4HttpSigner.create()
        .sign(sign ->
            sign.identity(identity)
                .request(request)
                .putProperty(AwsV4FamilyHttpSigner.SERVICE_SIGNING_NAME, "s3")
                .putProperty(AwsV4HttpSigner.REGION_NAME, region)
                .putProperty(AwsV4FamilyHttpSigner.DOUBLE_URL_ENCODE, false)
                .putProperty(AwsV4FamilyHttpSigner.NORMALIZE_PATH, false)
                .putProperty(AwsV4FamilyHttpSigner.PAYLOAD_SIGNING_ENABLED, false)
                .putProperty(
                    AwsV4FamilyHttpSigner.AUTH_LOCATION,
                    AwsV4FamilyHttpSigner.AuthLocation.QUERY_STRING)
                .putProperty(AwsV4FamilyHttpSigner.EXPIRATION_DURATION, VALID)
                .putProperty(HttpSigner.SIGNING_CLOCK, clock))
        .request()
        .getUri()
        .toString();
  }

  private static String suffix(String region) {
    return region.startsWith("cn-") ? "amazonaws.com.cn" : "amazonaws.com";
  }

  private AwsCredentialsIdentity resolved(Account account, String region, String bucket) {
    ChangeLimits.checkAccount(account, accounts.all());
    try {
      AwsCredentials credentials =
          accounts.credentials(
              account,
              account.change(),
              region,
              SessionNames.WORKER,
              narrowing ->
                  new SessionPolicies("s3", "PutObject")
                      .ofChange(narrowing, account, region, Map.of("bucket", bucket)));
      // A signature ends with its session, so the next upload gets a new one.
      accounts.expired(credentials);
      return credentials;
    } catch (SdkException e) {
      throw new RunbookException(
          AwsFailures.ofCredentials(e),
          Text.of("upload.no-credentials", account.name(), ConfiguredAccounts.reason(e)),
          e);
    }
  }
}
