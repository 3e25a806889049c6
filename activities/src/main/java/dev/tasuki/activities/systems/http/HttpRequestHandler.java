package dev.tasuki.activities.systems.http;

import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.outbound.RawAnswer;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activities.outbound.SystemRequest;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.http.DeclaredRequest;
import dev.tasuki.catalogue.http.HttpRequest;
import dev.tasuki.catalogue.http.HttpRequest.Input;
import dev.tasuki.catalogue.http.HttpRequest.Output;
import dev.tasuki.catalogue.http.PathPattern;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Sends a request that this worker's {@code tasuki.yml} declares. Its contract is made from those,
 * so a step's system, method, path and the names in its query and headers are checked before.
 */
public final class HttpRequestHandler implements PreparingHandler<Input, Output> {
  private static final String SECRET_HEADERS = "secret-headers";

  /** An attempt notes these before it is fenced, since tasuki.yml may change before the next. */
  private static final String SENT_TO = "sentTo";

  private static final String ACCESS = "access";
  private static final String KEYED = "keyed";

  private final Systems systems;
  private final Function<NamedSystem, SystemRequest.Signing> signing;
  private final ActionContract<Input, Output> contract;

  public HttpRequestHandler(Systems systems, Function<NamedSystem, SystemRequest.Signing> signing) {
    this.signing = signing;
    this.systems = systems;
    this.contract = HttpRequest.of(systems.configured().requests());
  }

  /** For {@code doctor}: the status of the system's {@code health} path, if it has one. */
  public Optional<Integer> health(SystemClient client) {
    return client
        .system()
        .setting("health")
        .map(path -> request(client, "GET", new PathPattern(path).filled(Map.of())))
        .map(request -> request.readOnce(false).status());
  }

  @Override
  public ActionContract<Input, Output> contract() {
    return contract;
  }

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    SystemClient client = systems.choose(input.system(), attempt, SystemKind.HTTP);
    DeclaredRequest declared = declared(client, input);
    checkValues(input);
    SystemRequest request = request(client, input.method(), path(client, declared, input));
    input.query().forEach(request::query);
    input.body().ifPresent(request::json);
    input.headers().forEach((name, value) -> request.header(name, header(name, value)));
    if (!declared.risk().changes()) {
      return Prepared.inSteps(
          Map.of(),
          () -> List.of(Text.of("effect.reads-only")),
          () ->
              new Outcome<>(
                  KeptAnswer.ofRead(client.name(), request.readOnce(input.allowNotFound())),
                  false));
    }
    declared.idempotency().ifPresent(by -> request.header(by.header(), attempt.call().token()));
    return Prepared.awaited(
        Map.of("system", client.identity(), ACCESS, access(client.system(), declared)),
        List.of(effect(input, request.address())),
        () -> {
          note(client, declared, attempt);
          return change(request, declared, input, attempt);
        },
        answer -> new Outcome<>(KeptAnswer.ofChange(answer), !answer.notFound()));
  }

  /**
   * Describes the identity and route of the request, because at one URL the credential often
   * selects the tenant. Secrets appear as references, so they can be rotated.
   */
  private static String access(NamedSystem system, DeclaredRequest declared) {
    SortedMap<String, String> keys = new TreeMap<>(system.settings());
    keys.keySet().retainAll(List.of("user", "proxy", "signing-name"));
    system.secrets().forEach((key, secret) -> keys.put(key, secret.text()));
    declared.idempotency().ifPresent(by -> keys.put("idempotency-header", by.header()));
    return keys.toString();
  }

  private static Map<String, Object> way(SystemClient client, DeclaredRequest declared) {
    return Map.of(
        SENT_TO, client.identity(),
        ACCESS, access(client.system(), declared),
        KEYED, declared.idempotency().isPresent());
  }

  /**
   * An idempotency key would not prevent a duplicate change if the retry were sent in a different
   * way.
   */
  private static void note(SystemClient client, DeclaredRequest declared, Attempt attempt) {
    Map<String, Object> now = way(client, declared);
    Map<String, Object> before = attempt.lastProgress();
    if (Boolean.TRUE.equals(before.get(KEYED)) && !before.equals(now)) {
      throw new RunbookException(
          RunbookError.TARGET_UNCONFIGURED, Text.of("request.moved", before.get(SENT_TO)));
    }
    attempt.progress(now);
  }

  private static RawAnswer change(
      SystemRequest request, DeclaredRequest declared, Input input, Attempt attempt) {
    try {
      return request.changeOnce(attempt, input.allowNotFound());
    } catch (SystemFailure e) {
      // With 409 a server says that the first request with this key is still under way.
      if (e.is(RunbookError.TARGET_CONFLICT)
          && declared.idempotency().isPresent()
          && attempt.call().attempt() > 1) {
        throw new SystemFailure(new TargetFailure.Unanswered(e.how().text()));
      }
      throw e;
    }
  }

  @Override
  public ProbeAnswer probe(Input input, Attempt lost) {
    SystemClient client = systems.choose(input.system(), lost, SystemKind.HTTP);
    DeclaredRequest declared = declared(client, input);
    Optional<PathPattern> probe = declared.probe();
    if (probe.isEmpty()) {
      return PreparingHandler.super.probe(input, lost);
    }
    Map<String, Object> before = lost.lastProgress();
    if (before.containsKey(SENT_TO) && !before.equals(way(client, declared))) {
      return new ProbeAnswer.CannotTell(Text.of("request.moved", before.get(SENT_TO)));
    }
    SystemRequest request = request(client, "GET", probe.get().filled(input.params()));
    input.query().forEach(request::query);
    input.headers().entrySet().stream()
        .filter(header -> !header.getKey().matches("(?i)(if|content)-.*"))
        .forEach(header -> request.header(header.getKey(), header.getValue()));
    request.header("Cache-Control", "no-cache");
    return ProbeVerdict.of(input, request.address(), request.readOnce(true));
  }

  private static DeclaredRequest declared(SystemClient client, Input input) {
    return client.system().requests().stream()
        .filter(request -> request.is(input.system(), input.method(), input.path()))
        .findFirst()
        .orElseThrow(() ->
            invalid(Text.of("request.undeclared", input.method(), input.path(), input.system())));
  }

  /** A value must not turn {@code /flags/{flag}} into a more dangerous {@code /flags/all}. */
  private static List<String> path(SystemClient client, DeclaredRequest declared, Input input) {
    List<String> path = declared.path().filled(input.params());
    for (DeclaredRequest other : client.system().requests()) {
      if (other.method().equals(declared.method())
          && (!declared.risk().atLeast(other.risk()) || declared.repeat() != other.repeat())
          && !other.path().covers(declared.path())
          && other.path().matches(path)) {
        throw invalid(Text.of("request.riskier", input.path(), other.path().text()));
      }
    }
    return path;
  }

  private static void checkValues(Input input) {
    // Laravel takes the method from this field of a JSON body.
    if (input.body().orElse("") instanceof Map<?, ?> fields && fields.containsKey("_method")) {
      throw invalid(Text.of("request.method"));
    }
    if (KeptAnswer.isMasked(Json.write(input))) {
      throw invalid(Text.of("request.masked"));
    }
  }

  private SystemRequest request(SystemClient client, String method, List<String> path) {
    SystemRequest request = client.request(method, path);
    for (String name : client.system().namesIn(SECRET_HEADERS)) {
      request.header(name, client.secret(SECRET_HEADERS + "." + name));
    }
    return client.system().has("account")
        ? request.signedBy(signing.apply(client.system()))
        : request;
  }

  private static String header(String name, String value) {
    if (!value.matches("[ -~]*")) {
      throw invalid(Text.of("request.header", name));
    }
    return value;
  }

  private static Text effect(Input input, String address) {
    return input.body().isEmpty()
        ? Text.of("request.sends", input.method(), address)
        : Text.of("request.sends-body", input.method(), address, Json.write(input.body().get()));
  }

  private static RunbookException invalid(Text message) {
    return new RunbookException(RunbookError.INPUT_INVALID, message);
  }
}
