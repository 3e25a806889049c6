package dev.tasuki.configuration.systems;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.http.DeclaredRequest;
import dev.tasuki.catalogue.http.DeclaredRequest.Idempotency;
import dev.tasuki.catalogue.http.PathPattern;
import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the {@code requests} of a system of kind {@code http}. */
public final class RequestsReader {
  private static final Duration SHORTEST_WINDOW = Duration.ofMinutes(10);
  private static final ValueForm<String> METHOD =
      ValueForms.oneOf(DeclaredRequest.METHODS, Text.of("noun.method"), Text.of("known.methods"));
  private static final ValueForm<String> RISK =
      ValueForms.oneOf(
          Stream.of(Risk.values())
              .filter(risk -> risk == Risk.READ || risk.lasts())
              .map(Risk::word)
              .toList(),
          Text.of("noun.risk"),
          Text.of("known.risks"));
  private static final ValueForm<String> QUERY =
      ValueForms.like(
          "(?!(?i:[_$](http)?method|x-http-method-override)$)[-\\w.\\[\\]$]{1,63}", "env");
  private static final ValueForm<String> HEADER =
      ValueForms.like("[A-Za-z][-\\w]{0,62}", "X-Request-Reason");

  /**
   * Headers that a server or proxy uses to frame a request, or to choose its host, path or method.
   */
  private static final Pattern ROUTING =
      Pattern.compile(
          "(?i)host|connection|content-length|transfer-encoding|te|trailer|upgrade|expect|forwarded"
              + "|destination|proxy-.*|x-(host|forwarded-.*|original-.*|rewrite-url|envoy-.*)"
              + "|x-(http-)?method(-override)?");

  private static final Pattern CREDENTIAL = Pattern.compile("(?i)authorization|cookie");

  private final String system;
  private final List<String> secretHeaders;
  private final List<DeclaredRequest> requests = new ArrayList<>();

  private RequestsReader(String system, List<String> secretHeaders) {
    this.system = system;
    this.secretHeaders = secretHeaders;
  }

  static List<DeclaredRequest> requests(String system, List<String> secretHeaders, Binder in) {
    RequestsReader reader = new RequestsReader(system, secretHeaders);
    in.yaml().require("requests");
    return in.list("requests", Text.of("noun.request"), reader::request).stream()
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<DeclaredRequest> request(Binder in) {
    Optional<String> method = in.required("method", METHOD);
    Optional<PathPattern> path = in.required("path", RequestsReader::path);
    Optional<Risk> risk =
        in.value("risk", RISK).map(word -> Risk.valueOf(word.toUpperCase(Locale.ROOT)));
    List<String> query = in.values("query", QUERY);
    Optional<Idempotency> idempotency = idempotency(in);
    List<String> taken =
        Stream.concat(secretHeaders.stream(), idempotency.map(Idempotency::header).stream())
            .toList();
    List<String> headers = in.values("headers", ownHeader(taken));
    Optional<PathPattern> probe = in.value("probe", RequestsReader::path);
    if (method.isEmpty() || path.isEmpty()) {
      return Optional.empty();
    }
    DeclaredRequest request =
        new DeclaredRequest(
            system,
            method.get(),
            path.get(),
            risk.orElse(Risk.READ),
            query.stream().distinct().toList(),
            headers.stream().distinct().toList(),
            idempotency,
            probe);
    check(request, in);
    if (risk.equals(Optional.of(Risk.READ)) && !DeclaredRequest.reads(request.method())) {
      checkDeclaredRead(request, in);
    }
    requests.add(request);
    return Optional.of(request);
  }

  private void check(DeclaredRequest request, Binder in) {
    if (DeclaredRequest.reads(request.method())) {
      for (String key : List.of("risk", "idempotency-header", "probe")) {
        if (in.has(key)) {
          in.refuse(key, Text.of("request.only-reads", key), Text.of("hint.remove-it"));
        }
      }
    } else {
      in.yaml().require("risk");
    }
    if (requests.stream()
        .anyMatch(one -> one.is(system, request.method(), request.path().text()))) {
      in.refuse("path", Text.of("request.twice"), Text.of("hint.remove-it"));
    }
    request.probe().stream()
        .flatMap(probe -> probe.placeholders().stream())
        .filter(name -> !request.path().placeholders().contains(name))
        .forEach(name ->
            in.refuse(
                "probe",
                Text.of("request.placeholder-unknown", name),
                Text.of("request.placeholder-unknown.hint")));
  }

  private static void checkDeclaredRead(DeclaredRequest request, Binder in) {
    if (!request.method().equals("POST")) {
      in.refuse(
          "risk",
          Text.of("request.never-reads", request.method()),
          Text.of("request.never-reads.hint"));
    }
    for (String key : List.of("idempotency-header", "probe")) {
      if (in.has(key)) {
        in.refuse(key, Text.of("request.read-has-no", key), Text.of("hint.remove-it"));
      }
    }
  }

  private Optional<Idempotency> idempotency(Binder in) {
    Duration window =
        in.value(
                "idempotency-window",
                (value, _) ->
                    DurationText.parse(value.text())
                        .filter(given -> given.compareTo(SHORTEST_WINDOW) >= 0)
                        .or(() ->
                            in.isNo(
                                value,
                                Text.of("noun.system.value"),
                                Text.of("request.window.hint"))))
            .orElse(SHORTEST_WINDOW);
    if (in.has("idempotency-window")) {
      in.yaml().require("idempotency-header");
    }
    return in.value("idempotency-header", ownHeader(secretHeaders))
        .map(header -> new Idempotency(header, window));
  }

  static Optional<PathPattern> path(Scalar value, Binder in) {
    return PathPattern.parse(value.text())
        .or(() ->
            in.isNo(
                value,
                Text.of("noun.request.path"),
                Text.of("request.path.hint", "/flags/{flag}")));
  }

  /** Reads a header name, and rejects headers that affect how the request is routed or framed. */
  public static Optional<String> header(Scalar value, Binder in) {
    if (ROUTING.matcher(value.text().replace('_', '-')).matches()) {
      in.refuse(
          value.place(),
          Text.of("request.routing-header", value.text()),
          Text.of("hint.remove-it"));
      return Optional.empty();
    }
    return HEADER.read(value, in);
  }

  private static ValueForm<String> ownHeader(List<String> taken) {
    return (value, in) -> {
      if (CREDENTIAL.matcher(value.text()).matches()
          || taken.stream().anyMatch(value.text()::equalsIgnoreCase)) {
        in.refuse(
            value.place(),
            Text.of("request.credential-header", value.text()),
            Text.of("request.credential-header.hint"));
        return Optional.empty();
      }
      return header(value, in);
    };
  }
}
