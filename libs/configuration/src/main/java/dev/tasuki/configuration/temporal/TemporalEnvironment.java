package dev.tasuki.configuration.temporal;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the {@code temporal} command would use: its variables, and then its profile.
 *
 * <p>The SDK's {@code temporal-envconfig} is not used, because it differs from the command: it
 * takes {@code TEMPORAL_TLS=1} for false and ignores {@code XDG_CONFIG_HOME}. It also gives values
 * and not their places, so nothing could be read anew.
 */
final class TemporalEnvironment {
  static final TemporalEnvironment NONE = new TemporalEnvironment(Map.of(), Optional.empty());

  private static final String PREFIX = "TEMPORAL_";
  private static final String HEADER = "TEMPORAL_GRPC_META_";
  private static final String TLS = "tls";

  private final Map<String, String> variables;
  private final Optional<TemporalProfile> profile;

  TemporalEnvironment(Map<String, String> variables, Optional<TemporalProfile> profile) {
    this.variables = variables;
    this.profile = profile;
  }

  /** Where the command looks for profiles; absent for a user without a home. */
  static Optional<Path> file(Map<String, String> variables) {
    Optional<Path> home = value(variables, "HOME").map(Path::of);
    Optional<Path> folder =
        System.getProperty("os.name", "").startsWith("Mac")
            ? home.map(at -> at.resolve("Library").resolve("Application Support"))
            : value(variables, "XDG_CONFIG_HOME")
                .map(Path::of)
                .or(() -> home.map(at -> at.resolve(".config")));
    return value(variables, "TEMPORAL_CONFIG_FILE")
        .map(Path::of)
        .or(() -> folder.map(at -> at.resolve("temporalio/temporal.toml")))
        .map(Path::toAbsolutePath);
  }

  static Optional<String> value(Map<String, String> variables, String name) {
    return Optional.ofNullable(variables.get(name)).filter(value -> !value.isEmpty());
  }

  /** The variable or file that a top-level setting comes from. */
  String placeOf(String key) {
    String variable = variable(List.of(key));
    return profile
        .filter(_ -> value(variables, variable).isEmpty())
        .map(found -> found.file().toString())
        .orElse(variable);
  }

  Optional<String> text(String... keys) {
    return value(variables, variable(List.of(keys)))
        .or(() -> profile.flatMap(found -> found.text(List.of(keys))));
  }

  Optional<ValueSource> apiKey() {
    return secret("TEMPORAL_API_KEY")
        .or(() -> profile.flatMap(found -> source(found, List.of("api_key"))));
  }

  /** Absent if nothing is said about TLS. */
  Optional<Boolean> tls() {
    boolean named =
        profile.filter(found -> found.has(TLS)).isPresent()
            || variables.keySet().stream()
                .anyMatch(
                    name -> name.startsWith("TEMPORAL_TLS_") && value(variables, name).isPresent());
    return value(variables, "TEMPORAL_TLS")
        .flatMap(TemporalEnvironment::bool)
        .or(() ->
            profile
                .flatMap(found -> found.text(List.of(TLS, "disabled")))
                .flatMap(TemporalEnvironment::bool)
                .map(disabled -> !disabled))
        .or(() -> Optional.of(true).filter(_ -> named));
  }

  boolean skipsVerification() {
    return text(TLS, "disable_host_verification").flatMap(TemporalEnvironment::bool).orElse(false);
  }

  Optional<ValueSource> authority() {
    return pem("server_ca_cert", "TEMPORAL_TLS_CA");
  }

  Optional<ValueSource> certificate() {
    return pem("client_cert", "TEMPORAL_TLS_CERT");
  }

  Optional<ValueSource> key() {
    return pem("client_key", "TEMPORAL_TLS_KEY");
  }

  /** An empty variable takes a header of the profile away. */
  SortedMap<String, ValueSource> headers() {
    SortedMap<String, ValueSource> headers = new TreeMap<>();
    profile.ifPresent(found -> {
      for (String name : found.keysOf("grpc_meta")) {
        source(found, List.of("grpc_meta", name)).ifPresent(at -> headers.put(header(name), at));
      }
    });
    for (String variable : variables.keySet()) {
      if (variable.startsWith(HEADER)) {
        String name = header(variable.substring(HEADER.length()));
        secret(variable).ifPresentOrElse(at -> headers.put(name, at), () -> headers.remove(name));
      }
    }
    return headers;
  }

  /** A path or the data itself. {@code former} is the variable of the command's older versions. */
  private Optional<ValueSource> pem(String name, String former) {
    List<String> path = List.of(TLS, name + "_path");
    List<String> data = List.of(TLS, name + "_data");
    return Stream.of(
            value(variables, variable(path)).map(TemporalEnvironment::inFile),
            secret(variable(data)),
            value(variables, former).map(TemporalEnvironment::inFile),
            secret(former + "_DATA"),
            profile.flatMap(found -> found.text(path)).map(TemporalEnvironment::inFile),
            profile.flatMap(found -> source(found, data)))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private Optional<ValueSource> secret(String variable) {
    return value(variables, variable).map(_ -> ValueSource.Secret.variable(variable));
  }

  private static ValueSource inFile(String path) {
    return new ValueSource.InFile(Path.of(path).toAbsolutePath());
  }

  private static String variable(List<String> keys) {
    return PREFIX + String.join("_", keys).toUpperCase(Locale.ROOT);
  }

  private static String header(String key) {
    return key.toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static Optional<Boolean> bool(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "1", "true" -> Optional.of(true);
      case "0", "false" -> Optional.of(false);
      default -> Optional.empty();
    };
  }

  private static Optional<ValueSource> source(TemporalProfile profile, List<String> keys) {
    return profile
        .text(keys)
        .map(_ -> new ValueSource.InProfile(profile.file(), profile.name(), keys));
  }
}
