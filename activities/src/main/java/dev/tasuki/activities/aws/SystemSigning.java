package dev.tasuki.activities.aws;

import dev.tasuki.activities.aws.limit.ChangeLimits;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.systems.SigningScope;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4FamilyHttpSigner;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;

/** Signs requests with SigV4 for a system that AWS hosts, such as Prometheus or OpenSearch. */
public record SystemSigning(ConfiguredAccounts accounts, NamedSystem system) {
  /**
   * Returns the headers to add to this request.
   *
   * @param change the attempt that sends it, if it is a change
   */
  public Map<String, String> headers(
      String method, URI url, byte[] body, Optional<Attempt> change) {
    Account account = accounts.named(system.required("account"));
    SigningScope scope = SigningScope.of(system, account.regions().getFirst());
    AwsCredentialsIdentity identity = identity(account, scope, change);
    SdkHttpRequest request =
        SdkHttpRequest.builder().method(SdkHttpMethod.fromValue(method)).uri(url).build();
    Map<String, String> headers = new TreeMap<>();
    AwsV4HttpSigner.create()
        .sign(sign ->
            sign.identity(identity)
                .request(request)
                .payload(() -> new ByteArrayInputStream(body))
                .putProperty(AwsV4FamilyHttpSigner.SERVICE_SIGNING_NAME, scope.service())
                .putProperty(AwsV4HttpSigner.REGION_NAME, scope.region()))
        .request()
        .forEachHeader((name, values) -> headers.put(name, values.getFirst()));
    return headers;
  }

  private AwsCredentialsIdentity identity(
      Account account, SigningScope scope, Optional<Attempt> change) {
    try {
      // Silences of Managed Prometheus are granted to the identity that reads.
      if (change.isEmpty() || system.kind() != SystemKind.HTTP) {
        return accounts.outsideRuns(account, account.read());
      }
      ChangeLimits.checkAccount(account, accounts.all());
      SessionNames names = SessionNames.of(change.get().call().run(), change.get().proven());
      return accounts.credentials(account, account.change(), scope.region(), names, _ -> List.of());
    } catch (SdkException e) {
      throw new RunbookException(
          AwsFailures.ofCredentials(e),
          Text.of("http.unasked", system.name(), CauseText.message(e)),
          e);
    }
  }
}
