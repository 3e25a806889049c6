package dev.tasuki.protocol.doctor;

import dev.tasuki.configuration.temporal.TemporalAccess;
import dev.tasuki.configuration.temporal.TemporalAccess.Tls;
import dev.tasuki.configuration.temporal.TemporalSettings;
import dev.tasuki.configuration.temporal.ValueSource;
import dev.tasuki.runs.view.RunAttribute;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The lines of Temporal's own command line that prepare a namespace, ready for a shell. */
public final class OperatorLines {
  /**
   * 30 days, because users often look up runs older than Temporal's default retention of three
   * days.
   */
  private static final String RETENTION = " --retention 720h";

  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9._:/@-]+");

  private static final Pattern CLOUD =
      Pattern.compile("(?i).+[.](tmprl[.]cloud|api[.]temporal[.]io)(:\\d+)?");
  private static final String OWN_VARIABLES = "TEMPORAL_(API_KEY|TLS_.+_DATA|GRPC_META_.+)";

  private final TemporalSettings place;

  public OperatorLines(TemporalSettings place) {
    this.place = place;
  }

  /** Whether it is Temporal Cloud, whose namespaces are managed with {@code tcld}. */
  public boolean onCloud() {
    return Stream.concat(
            Stream.of(place.address()), place.access().tls().flatMap(Tls::serverName).stream())
        .anyMatch(CLOUD.asMatchPredicate());
  }

  /** Makes the namespace. */
  public String create() {
    if (!onCloud()) {
      return temporal("namespace create") + RETENTION;
    }
    // Cloud appends the account's id to the name.
    return "tcld namespace create --namespace %s --region REGION --retention-days 30 %s"
        .formatted(
            quoted(place.namespace().replaceFirst("[.].*", "")),
            place.access().apiKey().isPresent()
                ? "--auth-method api_key"
                : "--ca-certificate-file CA_FILE");
  }

  /** Has it keep closed runs for longer. */
  public String keepLonger() {
    return onCloud()
        ? tcld("retention set") + " --retention-days 30"
        : temporal("namespace update") + RETENTION;
  }

  public String add(RunAttribute attribute) {
    return onCloud()
        ? "%s --search-attribute %s=%s"
            .formatted(tcld("search-attributes add"), attribute.word(), attribute.type())
        : "%s --name %s --type %s"
            .formatted(temporal("search-attribute create"), attribute.word(), attribute.type());
  }

  /** Takes one away, such as one that nobody uses any more. */
  public String remove(String attribute) {
    return temporal("search-attribute remove") + " --name " + quoted(attribute);
  }

  private String tcld(String command) {
    return "tcld namespace %s --namespace %s".formatted(command, quoted(place.namespace()));
  }

  /** Builds a command that uses Tasuki's own credentials, but shows only where they are stored. */
  private String temporal(String command) {
    TemporalAccess access = place.access();
    List<String> words = new ArrayList<>();
    access
        .apiKey()
        .flatMap(OperatorLines::value)
        .ifPresent(key -> words.add("TEMPORAL_API_KEY=" + key));
    words.add("temporal operator " + command);
    words.add(
        "--address %s --namespace %s"
            .formatted(quoted(place.address()), quoted(place.namespace())));
    access.profile().ifPresent(name -> words.add("--profile " + quoted(name)));
    if (access.tls().isPresent()) {
      words.addAll(flags(access.tls().get()));
    } else if (access.apiKey().isPresent()) {
      words.add("--tls=false");
    }
    access
        .headers()
        .forEach((name, source) ->
            value(source).ifPresent(text -> words.add("--grpc-meta " + name + "=" + text)));
    return String.join(" ", words);
  }

  private static List<String> flags(Tls tls) {
    return Stream.of(
            Optional.of("--tls"),
            tls.authority().flatMap(source -> pem("--tls-ca", source)),
            tls.client().flatMap(own -> pem("--tls-cert", own.certificate())),
            tls.client().flatMap(own -> pem("--tls-key", own.key())),
            tls.serverName().map(name -> "--tls-server-name " + quoted(name)))
        .flatMap(Optional::stream)
        .toList();
  }

  private static Optional<String> pem(String flag, ValueSource source) {
    return source.where().matches("(file:)?/.*") && !(source instanceof ValueSource.InProfile)
        ? Optional.of(flag + "-path " + quoted(source.where().replaceFirst("^file:", "")))
        : value(source).map(text -> flag + "-data " + text);
  }

  /** Returns the value in shell syntax; empty if the command finds the value by itself. */
  private static Optional<String> value(ValueSource source) {
    String name = source.where().replaceFirst("^(env|file):", "");
    return switch (source) {
      case ValueSource.Written(String text) -> Optional.of(quoted(text));
      case ValueSource.InProfile _ -> Optional.empty();
      case ValueSource.Secret _ when source.where().startsWith("env:") ->
          Optional.of("\"$" + name + "\"").filter(_ -> !name.matches(OWN_VARIABLES));
      case ValueSource.Secret _, ValueSource.InFile _ ->
          Optional.of("\"$(cat " + quoted(name) + ")\"");
    };
  }

  private static String quoted(String word) {
    return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
