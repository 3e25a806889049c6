package dev.tasuki.activities.tests.systems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.aws.ConfiguredAccounts;
import dev.tasuki.activities.aws.SystemSigning;
import dev.tasuki.activities.aws.call.AwsAccess;
import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.activities.dispatch.HandlerList;
import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.shipped.SystemHandlers;
import dev.tasuki.activities.systems.monitoring.MonitoringApis;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.sandbox.fake.Content;
import dev.tasuki.sandbox.fake.Effect;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.fake.LoopbackHttp.Request;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.sandbox.systems.FakeSystems;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;

/** The handlers on a fake, made from {@code tasuki.yml} as a worker makes them. */
final class SystemsFixture implements AutoCloseable {
  static final String HOSTILE =
      "=cmd|'/c calc'!A1 @all\r\n{NoFormat}\u2028```\u001b[2J\u0000\u202e<img src=x> \ud800日本語";

  private static final String MORE =
      """
        metrics: { kind: prometheus, url: "PLAYED/metrics" }
        release: { kind: codepipeline, account: prod, region: eu-west-1, projects: { shop: shop-release } }
      accounts:
        prod: { id: "123456789012", regions: [eu-west-1], endpoint: "PLAYED/aws/", access-key-id: "env:ID", secret-access-key: "env:TOKEN" }
      """;

  /** The time by which rate limits go. */
  volatile Instant now = Instant.EPOCH;

  final FakeSystems played = new FakeSystems(() -> now);
  final SystemAttempt attempt = new SystemAttempt();
  private final Secrets secrets =
      Secrets.of(Map.of("TOKEN", played.token(), "ID", "AKIATEST", "WRONG", "planted-wrong-token"));
  private final SdkCalls aws =
      new SdkCalls((_, call, _, _) ->
          new AwsAccess.AwsGrant(
              call.account(),
              call.region(),
              Optional.of(URI.create(played.url() + "/aws")),
              AwsSessionCredentials.create("id", "secret", "session")));
  private String yaml =
      played.configuration("\"env:TOKEN\"") + MORE.replace("PLAYED", played.url());
  private MonitoringApis apis = read();

  /** Replaces a text in the configuration. */
  void configure(String old, String instead) {
    assertThat(yaml).contains(old);
    yaml = yaml.replace(old, instead);
    apis = read();
  }

  TasukiConfiguration configuration() {
    try {
      Path file = Files.writeString(Files.createTempFile("tasuki", ".yml"), yaml);
      Loaded loaded = ConfigurationReader.read(file, new TreeMap<>());
      Files.delete(file);
      return loaded.configuration().orElseThrow(() -> new AssertionError(loaded.problems()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private MonitoringApis read() {
    TasukiConfiguration read = configuration();
    return new MonitoringApis(
        new Systems(read.systems(), secrets::find),
        system ->
            new SystemSigning(new ConfiguredAccounts(read.accounts(), secrets::find), system)
                ::headers);
  }

  MonitoringApis apis() {
    return apis;
  }

  HandlerList handlers() {
    return new HandlerList(SystemHandlers.on(apis, aws), Set.of());
  }

  <I extends Record, O> O act(ActionContract<I, O> contract, I input) {
    attempt.input = Json.tree(input);
    return handlers().of(contract).act(input, attempt).output();
  }

  <I extends Record> ProbeAnswer probe(ActionContract<I, ?> contract, I input) {
    return handlers().of(contract).probe(input, attempt);
  }

  /** Acts, while the connection of a POST to this path is cut; then probes. */
  <I extends Record> ProbeAnswer lose(
      String pathEnd, Moment moment, ActionContract<I, ?> contract, I input) {
    played.inject((request, usual) -> {
      if (!posts(request, pathEnd)) {
        return Optional.of(usual.get());
      }
      if (moment == Moment.AFTER_EFFECT) {
        var _ = usual.get();
      }
      return Optional.empty();
    });
    assertUnknown(() -> act(contract, input));
    heal();
    return probe(contract, input);
  }

  static void assertUnknown(Runnable acting) {
    assertThatThrownBy(acting::run)
        .isInstanceOfSatisfying(
            SystemFailure.class,
            failure -> assertThat(failure.how()).isInstanceOf(TargetFailure.Unanswered.class));
  }

  /** Answers these requests in the system's place. JSON may be written with single quotes. */
  void answer(Predicate<Request> which, int status, String body) {
    played.inject((request, usual) ->
        Optional.of(
            which.test(request)
                ? new LoopbackHttp.Response(
                    status, "application/json", Content.of(body.replace('\'', '"')))
                : usual.get()));
  }

  void heal() {
    played.inject((_, usual) -> Optional.of(usual.get()));
  }

  static boolean posts(Request request, String pathEnd) {
    return request.method().equals("POST") && request.path().endsWith(pathEnd);
  }

  JsonNode lastBody() {
    return Json.read(played.requests().getLast().body().text(), JsonNode.class);
  }

  List<String> effects() {
    return played.effects().effects().stream().map(Effect::verb).toList();
  }

  @Override
  public void close() {
    aws.close();
    played.close();
  }
}
