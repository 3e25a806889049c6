package dev.tasuki.e2e.outbound;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.aws.AwsHttp;
import java.util.Optional;
import java.util.TreeMap;

/** Prints the access key id that the default chain finds. The SDK reads its process's variables. */
public final class AwsIdentity {
  private AwsIdentity() {}

  public static void main(String[] arguments) {
    Outbound outbound =
        new Outbound(
            ConfigurationReader.outbound(Optional.empty(), new TreeMap<>(System.getenv())),
            Secrets::resolve);
    try (var chain = AwsHttp.defaultCredentials(outbound)) {
      System.out.println(chain.resolveCredentials().accessKeyId());
    }
  }
}
