package dev.tasuki.configuration;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.SortedMaps;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.systems.RequestsReader;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.YamlNode;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The section {@code telemetry}: how Tasuki reports on itself. */
public record TelemetrySettings(boolean jsonLogs, Optional<Traces> traces) {
  public static final TelemetrySettings NONE = new TelemetrySettings(false, Optional.empty());

  private static final String PATH = "/v1/traces";

  /**
   * A receiver of OTLP over HTTP.
   *
   * @param url with the path of traces
   */
  public record Traces(String url, SortedMap<String, SecretReference> headers) {
    public Traces {
      headers = SortedMaps.copyOf(headers);
    }
  }

  static TelemetrySettings read(Binder in) {
    return new TelemetrySettings(
        in.yaml().word("logs", new TreeMap<>(Map.of("text", false, "json", true))).orElse(false),
        in.optional("traces", TelemetrySettings::traces));
  }

  private static Traces traces(Binder in) {
    String endpoint = in.required("endpoint", ValueForms::baseUrl).orElse("");
    return new Traces(
        endpoint.endsWith(PATH) ? endpoint : endpoint + PATH,
        in.entries("secret-headers", entry -> header(entry, in)));
  }

  private static Optional<SecretReference> header(YamlNode.Entry entry, Binder in) {
    if (entry.value() instanceof YamlNode.Scalar value) {
      return RequestsReader.header(entry.key(), in)
          .flatMap(_ -> ValueForms.secret("secret-headers").read(value, in));
    }
    in.wrongKind(Text.literal(entry.name()), entry.value(), Text.of("yaml.kind.text"));
    return Optional.empty();
  }
}
