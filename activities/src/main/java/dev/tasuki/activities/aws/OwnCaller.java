package dev.tasuki.activities.aws;

import dev.tasuki.configuration.local.AwsCaller;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.Optional;
import java.util.TreeMap;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.providers.AwsProfileRegionProvider;
import software.amazon.awssdk.regions.providers.AwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.SystemSettingsRegionProvider;
import software.amazon.awssdk.services.sts.model.GetCallerIdentityResponse;

/** Finds out whose the default credentials of this process are. */
public final class OwnCaller {
  private OwnCaller() {}

  /**
   * Asks STS.
   *
   * @throws RunbookException {@code TARGET_UNCONFIGURED} with the reason
   */
  public static AwsCaller of(Outbound outbound, Secrets secrets) {
    try (ConfiguredAccounts accounts =
        new ConfiguredAccounts(new TreeMap<>(), secrets::find, outbound)) {
      String region = region();
      checkCredentials(accounts);
      GetCallerIdentityResponse caller = accounts.sts(Optional.empty(), region).getCallerIdentity();
      return new AwsCaller(caller.account(), caller.arn(), region);
    } catch (SdkException e) {
      throw new RunbookException(RunbookError.TARGET_UNCONFIGURED, ConfiguredAccounts.reason(e));
    }
  }

  private static void checkCredentials(ConfiguredAccounts accounts) {
    try {
      var _ = accounts.identity(Optional.empty()).resolveCredentials();
    } catch (SdkException mayQuoteAToken) {
      throw new RunbookException(
          RunbookError.TARGET_UNCONFIGURED, Text.of("local.aws.no-credentials"));
    }
  }

  private static String region() {
    try {
      return new AwsRegionProviderChain(
              new SystemSettingsRegionProvider(), new AwsProfileRegionProvider())
          .getRegion()
          .id();
    } catch (SdkClientException e) {
      throw new RunbookException(
          RunbookError.TARGET_UNCONFIGURED, Text.of("local.aws.no-region"), e);
    }
  }
}
