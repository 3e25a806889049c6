package dev.tasuki.activities.aws;

import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.util.Map;
import java.util.TreeMap;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4FamilyHttpSigner;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;

/** Signs requests to Amazon Managed Service for Prometheus, with SigV4. */
public record PrometheusSigning(ConfiguredAccounts accounts, NamedSystem system) {
  /** The headers to add to this request. */
  public Map<String, String> headers(String method, URI url, byte[] body) {
    String account = system.required("account");
    AwsCredentialsIdentity identity = identity(account);
    String region =
        system
            .setting("region")
            .orElseGet(() -> accounts.find(account).orElseThrow().regions().getFirst());
    SdkHttpRequest request =
        SdkHttpRequest.builder().method(SdkHttpMethod.fromValue(method)).uri(url).build();
    Map<String, String> headers = new TreeMap<>();
    AwsV4HttpSigner.create()
        .sign(
            sign ->
                sign.identity(identity)
                    .request(request)
                    .payload(() -> new ByteArrayInputStream(body))
                    .putProperty(AwsV4FamilyHttpSigner.SERVICE_SIGNING_NAME, "aps")
                    .putProperty(AwsV4HttpSigner.REGION_NAME, region))
        .request()
        .forEachHeader((name, values) -> headers.put(name, values.getFirst()));
    return headers;
  }

  private AwsCredentialsIdentity identity(String account) {
    try {
      return accounts.reading(account).resolveCredentials();
    } catch (SdkException e) {
      throw new RunbookException(
          AwsFailures.ofCredentials(e),
          Text.of("http.unasked", system.name(), CauseText.message(e)),
          e);
    }
  }
}
