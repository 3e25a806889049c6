package dev.tasuki.worker.doctor;

import dev.tasuki.activities.aws.OwnCaller;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.installation.InternalErrors;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.outbound.OutboundSettings;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.TerminalLanguage;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Prints an {@link AwsCaller} as JSON for {@code tasuki run}, or ends with 3 and the reason. Its
 * argument, if any, is the tasuki.yml that names a proxy.
 */
public final class AwsCallerApplication {
  private static final int UNREACHABLE = 3;

  private AwsCallerApplication() {}

  public static void main(String[] arguments) {
    InternalErrors.exitOnUncaught(System.err);
    SortedMap<String, String> environment = new TreeMap<>(System.getenv());
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    Secrets secrets = Secrets.ofThisProcess();
    try {
      OutboundSettings outbound =
          ConfigurationReader.outbound(Stream.of(arguments).findFirst().map(Path::of), environment);
      out.println(Json.write(OwnCaller.of(Outbound.of(outbound, secrets), secrets)));
    } catch (RunbookException e) {
      out.println(e.text().oneLine().in(TerminalLanguage.of(environment)));
      System.exit(UNREACHABLE);
    }
  }
}
