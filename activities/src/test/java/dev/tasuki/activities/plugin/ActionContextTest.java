package dev.tasuki.activities.plugin;

import static dev.tasuki.activities.plugin.ChangeUnderTest.CALL;
import static dev.tasuki.activities.plugin.ChangeUnderTest.INPUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.dispatch.LoopbackServer;
import dev.tasuki.activities.dispatch.RecordingAttempt;
import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.plugin.ChangeUnderTest.Output;
import dev.tasuki.catalogue.declared.DeclaredInput;
import dev.tasuki.configuration.plugin.PluginSettings;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.sdk.Context;
import dev.tasuki.sdk.Preview;
import dev.tasuki.sdk.Refusal;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ActionContextTest {
  private static final Output DONE = new Output("");

  private final ChangeUnderTest change = new ChangeUnderTest();
  private final RecordingAttempt attempt = new RecordingAttempt(CALL);
  private final List<String> received = new CopyOnWriteArrayList<>();

  @AutoClose
  private final LoopbackServer server =
      new LoopbackServer(exchange -> {
        String answer = exchange.getRequestURI().getPath().substring(1);
        received.add(exchange.getRequestMethod());
        switch (answer) {
          case "cut" -> exchange.close();
          case "stall" -> {
            exchange.sendResponseHeaders(200, 10);
            exchange.getResponseBody().flush();
          }
          default ->
              LoopbackServer.answer(exchange, Integer.parseInt(answer), "application/json", "{}");
        }
      });

  private HttpRequest request(String method, String answer) {
    return HttpRequest.newBuilder(URI.create(server.url() + "/" + answer))
        .method(method, BodyPublishers.noBody())
        .build();
  }

  private Output send(Context context, String method, String answer) throws Exception {
    try (HttpClient http = context.http()) {
      return new Output(http.send(request(method, answer), BodyHandlers.ofString()).body());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "GET, 200, TARGET_INVALID",
    "PUT, 403, TARGET_INVALID",
    "PUT, 200, OUTCOME_UNKNOWN",
    "POST, 303, OUTCOME_UNKNOWN",
    "POST, 503, OUTCOME_UNKNOWN",
    "POST, 200 403, OUTCOME_UNKNOWN"
  })
  void aRefusalCountsOnlyIfNoRequestCanHaveChangedAnything(
      String method, String answers, RunbookError error) {
    change.apply =
        context -> {
          for (String answer : answers.split(" ", -1)) {
            send(context, method, answer);
          }
          throw new Refusal("It is locked.");
        };

    assertThat(change.fails(error, attempt)).contains("It is locked.");
  }

  @ParameterizedTest
  @CsvSource({"1, TARGET_INVALID", "2, OUTCOME_UNKNOWN"})
  void anActionIsBelievedAboutOneRequestOfItsOwnClient(int requests, RunbookError error) {
    change.apply =
        context -> {
          IntStream.range(0, requests).forEach(_ -> context.fence());
          throw new Refusal("It is locked.");
        };

    change.fails(error, attempt);
  }

  @ParameterizedTest
  @CsvSource({
    "false, POST, 400, TARGET_INVALID",
    "false, PUT, 403, TARGET_DENIED",
    "false, POST, 409, OUTCOME_UNKNOWN",
    "false, POST, 503, OUTCOME_UNKNOWN",
    "true, POST, 400, OUTCOME_UNKNOWN",
    "true, GET, 404, OUTCOME_UNKNOWN"
  })
  void aRejectedJsonRequestFailsTheStepUnlessAnotherClientHasSentSomething(
      boolean sentBefore, String method, String status, RunbookError error) {
    change.apply =
        context -> {
          if (sentBefore) {
            context.fence();
          }
          var request = HttpRequest.newBuilder(request(method, status), (_, _) -> true);
          return new Output(context.send(request).toString());
        };

    assertThat(change.fails(error, attempt)).contains("HTTP " + status);
  }

  @Test
  void aChangeIsNotResentWhenAReusedConnectionIsCut() {
    change.apply =
        context -> {
          send(context, "GET", "200");
          return send(context, "PUT", "cut");
        };

    change.fails(RunbookError.OUTCOME_UNKNOWN, attempt);
    assertThat(received).containsExactly("GET", "PUT");
  }

  @Test
  void theRequestTimeoutCoversTheBody() {
    change.apply = context -> send(context, "PUT", "stall");

    assertThat(change.fails(RunbookError.OUTCOME_UNKNOWN, attempt, "\"requestTimeout\": \"PT1S\""))
        .contains("HttpTimeoutException");
  }

  @Test
  void aChangeThatDoesNotWaitForItsRequestIsNotDone() {
    change.apply =
        context -> {
          var _ = context.http().sendAsync(request("PUT", "stall"), BodyHandlers.ofString());
          return DONE;
        };

    assertThat(change.fails(RunbookError.OUTCOME_UNKNOWN, attempt)).contains("wait for each");
  }

  @Test
  void aFailedFenceStopsTheChangeEvenIfTheActionIgnoresIt() {
    change.apply =
        context -> {
          send(context, "PUT", "200");
          assertThatThrownBy(() -> send(context, "POST", "200"));
          attempt.refusedAfter(9);
          assertThatThrownBy(() -> send(context, "DELETE", "200"));
          return DONE;
        };

    assertThat(change.fails(RunbookError.OUTCOME_UNKNOWN, attempt.refusedAfter(2)))
        .contains("refused by the test");
    assertThat(received).containsExactly("PUT");
  }

  @Test
  void aCallEndsAtItsTimeout() {
    change.preview = _ -> new CompletableFuture<Preview>().get();

    assertThat(
            change.fails(
                RunbookError.TARGET_TRANSIENT,
                attempt,
                "\"timeout\": \"PT1S\"",
                "\"requestTimeout\": \"PT1S\""))
        .contains("within 1s");
  }

  @Test
  void anAbortInterruptsTheActionWhichSendsNothingMore() {
    Thread activity = Thread.currentThread();
    CompletableFuture<HttpClient> kept = new CompletableFuture<>();
    change.apply =
        context -> {
          HttpClient http = context.http();
          activity.interrupt();
          assertThatThrownBy(new CountDownLatch(1)::await).isInstanceOf(InterruptedException.class);
          kept.complete(http);
          return DONE;
        };

    assertThat(change.fails(RunbookError.OUTCOME_UNKNOWN, attempt)).contains("interrupted");
    assertThatThrownBy(() -> kept.join().send(request("PUT", "200"), BodyHandlers.ofString()))
        .hasMessageContaining("has ended");
    assertThat(received).isEmpty();
  }

  private Path secret(Path folder, String value) throws IOException {
    Path file = Files.writeString(Files.createTempFile(folder, "token", ""), value);
    change.settings =
        new PluginSettings(
            new TreeMap<>(),
            new TreeMap<>(Map.of("token", new SecretReference("file:" + file))),
            List.of());
    return file;
  }

  @Test
  void aRotatedSecretIsUsedAndBothValuesAreMaskedEverywhere(@TempDir Path folder)
      throws IOException {
    Path file = secret(folder, "walrus-one");
    List<String> seen = new CopyOnWriteArrayList<>();
    change.preview =
        context -> {
          seen.add(context.secret("secret:flags/token"));
          return Preview.of("Uses " + seen)
              .ja("使用 " + seen)
              .fact("state", Map.of(seen.getLast(), seen));
        };
    change.apply =
        context -> {
          context.progress("Using " + seen);
          return new Output("password-reset=on " + seen);
        };
    change.probe =
        _ -> {
          throw new IllegalStateException(new IOException("bad " + seen));
        };
    ActionHandler<DeclaredInput, Object> handler = change.handler();

    Look look = handler.look(INPUT, attempt);
    Files.writeString(file, "walrus-two");
    AlterationLog log = new AlterationLog();
    Object output = log.during(() -> handler.act(INPUT, attempt)).output();

    assertThat(seen).containsExactly("walrus-one", "walrus-two");
    assertThat(output).isEqualTo(Map.of("previous", "password-reset=on [[secret], [secret]]"));
    assertThat(log.in(Json.tree(output)).parts()).containsOnlyKeys("previous");
    assertThat(Json.write(List.of(look, attempt.lastProgress())))
        .contains("使用", "Using")
        .doesNotContain("walrus");
    assertThatThrownBy(() -> handler.probe(INPUT, attempt))
        .hasNoCause()
        .hasMessageContaining("bad")
        .hasMessageNotContaining("walrus");
  }

  @Test
  void anUnreadableSecretFailsBeforeTheChange(@TempDir Path folder) throws IOException {
    Files.delete(secret(folder, "walrus"));

    change.fails(RunbookError.SECRET_UNRESOLVED, attempt);
    assertThat(change.applied).hasValue(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"other", "secret:billing/token", "secret:env/TOKEN"})
  void onlyThePluginsOwnSecretsAreFound(String name, @TempDir Path folder) throws IOException {
    secret(folder, "walrus");
    change.preview = context -> Preview.of(context.secret(name));

    assertThat(change.fails(RunbookError.SECRET_UNRESOLVED, attempt))
        .contains("plugins.flags.secrets");
  }

  @Test
  void aPluginRunsOnlyOnItsTargets() {
    change.settings = new PluginSettings(new TreeMap<>(), new TreeMap<>(), List.of("prod-b"));
    assertThat(change.fails(RunbookError.TARGET_UNCONFIGURED, attempt)).contains("prod-a");

    change.settings = new PluginSettings(new TreeMap<>(), new TreeMap<>(), List.of("prod-a"));
    assertThat(change.act(attempt).changed()).isTrue();
  }
}
