package dev.tasuki.configuration.temporal;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.temporal.TemporalAccess.ClientCertificate;
import dev.tasuki.configuration.temporal.TemporalAccess.Tls;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code temporal}. What it leaves out is taken from {@link TemporalEnvironment}. */
public final class TemporalReader {
  private static final int LAST_PORT = 65_535;
  private static final Pattern ADDRESS =
      Pattern.compile("(?:[^\\s:/]+|\\[[0-9a-fA-F:]+]):(\\d{1,5})");
  private static final Pattern HOST = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?");
  private static final Pattern HEADER = Pattern.compile("(?!grpc-|.*-bin$)[a-z0-9._-]+");
  private static final Tls UNNAMED = new Tls(Optional.empty(), Optional.empty(), Optional.empty());

  private final Binder in;
  private final TemporalEnvironment usual;

  private TemporalReader(Binder in, TemporalEnvironment usual) {
    this.in = in;
    this.usual = usual;
  }

  public static TemporalSettings temporal(Binder in, Map<String, String> variables) {
    Optional<String> address =
        in.yaml().scalar("address").map(value -> address(value.text(), value.place(), in));
    Optional<String> profile = in.yaml().text("profile");
    TemporalEnvironment found =
        new TemporalEnvironment(variables, profile(in, variables, profile, address.isEmpty()));
    // The credentials for one server are never sent to another.
    boolean ofAnotherServer =
        profile.isEmpty()
            && address.isPresent()
            && found.text("address").filter(other -> !other.equals(address.get())).isPresent();
    return new TemporalReader(in, ofAnotherServer ? TemporalEnvironment.NONE : found)
        .read(address, profile);
  }

  /** Reads the connection to another server, which gets nothing of Tasuki's own credentials. */
  public static TemporalSettings another(Binder in, String namespace) {
    TemporalReader reader = new TemporalReader(in, TemporalEnvironment.NONE);
    String address =
        in.yaml()
            .requireScalar("address")
            .map(value -> address(value.text(), value.place(), in))
            .orElse("");
    Optional<ValueSource> apiKey = in.value("api-key", secret("api-key"));
    return new TemporalSettings(
        address,
        namespace,
        new TemporalAccess(
            reader.tls(apiKey.isPresent()), apiKey, reader.headers(), Optional.empty()));
  }

  private TemporalSettings read(Optional<String> address, Optional<String> profile) {
    Optional<ValueSource> apiKey = in.value("api-key", secret("api-key")).or(usual::apiKey);
    Place usualAddress = Place.ofFile(usual.placeOf("address"));
    String where =
        address
            .or(() -> usual.text("address").map(text -> address(text, usualAddress, in)))
            .orElse("localhost:7233");
    Optional<Path> database = in.value("database", ValueForms::path);
    if (database.isPresent() && !where.matches("(localhost|127\\.0\\.0\\.1):.*")) {
      in.refuse(
          "database",
          Text.of("temporal.embedded-not-local", where),
          Text.of("temporal.embedded-not-local.hint"));
    }
    return new TemporalSettings(
        where,
        in.yaml().text("namespace").or(() -> usual.text("namespace")).orElse("default"),
        new TemporalAccess(tls(apiKey.isPresent()), apiKey, headers(), profile),
        database);
  }

  /**
   * @param needed false where tasuki.yml has an address, and so may work without the file
   */
  private static Optional<TemporalProfile> profile(
      Binder in, Map<String, String> variables, Optional<String> written, boolean needed) {
    Optional<String> named =
        written.or(() -> TemporalEnvironment.value(variables, "TEMPORAL_PROFILE"));
    Optional<Path> file = TemporalEnvironment.file(variables);
    String fileName = file.map(Path::toString).orElse("temporal.toml");
    boolean error = needed || written.isPresent();
    try {
      Optional<TemporalProfile> found =
          file.isEmpty()
              ? Optional.empty()
              : TemporalProfile.read(file.get(), named.orElse("default"));
      if (found.isEmpty() && named.isPresent()) {
        report(
            in,
            error,
            written.isPresent() ? in.yaml().keyPlace("profile") : Place.ofFile("TEMPORAL_PROFILE"),
            Text.of("temporal.profile-unknown", named.get(), fileName),
            Text.of("temporal.profile-unknown.hint"));
      }
      return found;
    } catch (IOException unreadable) {
      // The parser's own words would quote the file, which holds secrets.
      report(
          in,
          error,
          Place.ofFile(fileName),
          Text.of("temporal.profiles-unreadable"),
          Text.of("temporal.profiles-unreadable.hint"));
      return Optional.empty();
    }
  }

  private static void report(Binder in, boolean error, Place place, Text message, Text hint) {
    Problem problem =
        error
            ? Problem.error(RunbookError.CONFIGURATION_INVALID, place, message)
            : Problem.warning(RunbookError.CONFIGURATION_INVALID, place, message);
    in.yaml().problems().add(problem.withHint(hint));
  }

  private static String address(String text, Place place, Binder in) {
    Matcher address = ADDRESS.matcher(text);
    if (!address.matches() || Integer.parseInt(address.group(1)) > LAST_PORT) {
      in.refuse(
          place,
          Text.of("value.wrong-form", text, Text.of("noun.address")),
          Text.of("write.host", "localhost:7233"));
    }
    return text;
  }

  /** As in Temporal's own clients, an API key turns TLS on unless it is turned off. */
  private Optional<Tls> tls(boolean hasApiKey) {
    Optional<Tls> written = Optional.empty();
    Optional<Boolean> on;
    if (in.yaml().find("tls").orElse(null) instanceof YamlNode.Mapping) {
      written = in.optional("tls", TemporalReader::writtenTls);
      on = Optional.of(true);
    } else {
      on = in.yaml().bool("tls");
    }
    if (!on.or(usual::tls).orElse(hasApiKey)) {
      return Optional.empty();
    }
    Tls own = written.orElse(UNNAMED);
    Place place = in.yaml().keyPlace("tls");
    if (usual.skipsVerification()) {
      report(
          in,
          false,
          place,
          Text.of("temporal.always-verifies"),
          Text.of("temporal.always-verifies.hint"));
    }
    Optional<String> serverName = own.serverName().or(() -> usual.text("tls", "server_name"));
    serverName
        .filter(name -> !HOST.matcher(name).matches())
        .ifPresent(name ->
            in.refuse(
                place,
                Text.of("temporal.wrong-server-name", name),
                Text.of("temporal.wrong-server-name.hint")));
    return Optional.of(
        new Tls(
            own.authority().or(usual::authority),
            own.client().or(() -> pair(usual.certificate(), usual.key(), place, in)),
            serverName));
  }

  private static Tls writtenTls(Binder in) {
    Optional<ValueSource> key = in.value("key", secret("key"));
    Optional<ValueSource> certificate = in.value("certificate", TemporalReader::file);
    boolean keyRefused = in.has("key") && key.isEmpty();
    return new Tls(
        in.value("certificate-authority", TemporalReader::file),
        keyRefused ? Optional.empty() : pair(certificate, key, in.yaml().place(), in),
        in.yaml().text("server-name"));
  }

  private static Optional<ClientCertificate> pair(
      Optional<ValueSource> certificate, Optional<ValueSource> key, Place place, Binder in) {
    if (certificate.isPresent() != key.isPresent()) {
      in.refuse(
          place,
          Text.of("temporal.half-of-mtls", certificate.or(() -> key).orElseThrow().where()),
          Text.of("temporal.half-of-mtls.hint"));
    }
    return certificate.flatMap(found -> key.map(its -> new ClientCertificate(found, its)));
  }

  private SortedMap<String, ValueSource> headers() {
    SortedMap<String, ValueSource> headers = usual.headers();
    headers.putAll(in.entries("headers", entry -> header(entry.name(), entry.value())));
    for (String name : headers.keySet()) {
      if (!HEADER.matcher(name).matches()) {
        in.refuse(
            "headers",
            Text.of("temporal.wrong-header", name),
            Text.of("temporal.wrong-header.hint"));
      }
    }
    return headers;
  }

  private Optional<ValueSource> header(String name, YamlNode value) {
    if (!(value instanceof Scalar scalar)) {
      in.wrongKind(Text.of("subject.quoted", name), value, Text.of("yaml.kind.text"));
      return Optional.empty();
    }
    return isReference(scalar) || name.equals("authorization")
        ? secret(name).read(scalar, in)
        : Optional.of(new ValueSource.Written(scalar.text()));
  }

  /**
   * Reads a path. A secret reference is also accepted, because the TLS key beside it is given as a
   * reference.
   */
  private static Optional<ValueSource> file(Scalar value, Binder in) {
    if (value.text().startsWith("file:")) {
      return ValueForms.secret("certificate")
          .read(value, in)
          .map(file -> new ValueSource.InFile(Path.of(file.text().replaceFirst("file:", ""))));
    }
    return isReference(value)
        ? secret("certificate").read(value, in)
        : ValueForms.path(value, in).map(ValueSource.InFile::new);
  }

  private static boolean isReference(Scalar value) {
    return value.text().matches("(?s)(env|file):.*");
  }

  private static ValueForm<ValueSource> secret(String key) {
    return (value, in) -> ValueForms.secret(key).read(value, in).map(ValueSource.Secret::new);
  }
}
