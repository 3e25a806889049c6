package dev.tasuki.configuration.systems;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The AWS service and region for which the requests to a system are signed with SigV4. */
public record SigningScope(String service, String region) {
  private static final Pattern REGION = Pattern.compile("(?<=\\.)[a-z]{2}(-[a-z]+)+-\\d+(?=\\.)");

  /** What an HTTP system does not set is taken from its host name, if that is one of AWS's. */
  public static SigningScope of(NamedSystem system, String usualRegion) {
    if (system.kind() != SystemKind.HTTP) {
      return new SigningScope("aps", system.setting("region").orElse(usualRegion));
    }
    String host = system.required("url").split("/", -1)[2];
    return new SigningScope(
        system.setting("signing-name").orElseGet(() -> serviceOf(host)),
        system
            .setting("region")
            .or(() -> REGION.matcher(host).results().map(MatchResult::group).findFirst())
            .orElse(usualRegion));
  }

  private static String serviceOf(String host) {
    return host.contains(".lambda-url.")
        ? "lambda"
        : Stream.of("aoss", "execute-api")
            .filter(name -> host.contains("." + name + "."))
            .findFirst()
            .orElse("es");
  }
}
