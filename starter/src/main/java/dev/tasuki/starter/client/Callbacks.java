package dev.tasuki.starter.client;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.policy.ApiSettings;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.api.RunStateChange;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.background.StarterTasks;
import dev.tasuki.starter.run.RunTimeline;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import io.temporal.activity.Activity;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Posts the states of a run. Who gets them follows from the run's signed start and from tasuki.yml.
 */
@Singleton
public final class Callbacks implements CallbackWorkflow.Steps {
  private static final Duration ANSWER = Duration.ofSeconds(10);
  private static final Duration GIVE_UP = Duration.ofDays(1);

  private final HttpClient http;
  private final Supplier<ApiSettings> api;
  private final RunTimeline timeline;
  private final Runs runs;
  private final Secrets secrets;
  private final Audit audit;
  private final Clock clock;

  Callbacks(
      TasukiConfiguration configuration,
      RunTimeline timeline,
      Runs runs,
      Secrets secrets,
      Audit audit,
      Clock clock) {
    this.http = Outbound.of(configuration.outbound(), secrets).http(ANSWER);
    this.api = configuration::api;
    this.timeline = timeline;
    this.runs = runs;
    this.secrets = secrets;
    this.audit = audit;
    this.clock = clock;
  }

  @Override
  public CallbackProgress next(CallbackProgress at) {
    try {
      RunTimeline.Since since = timeline.since(at.run(), at.read());
      Optional<RunTimeline.Entered> update =
          since.states().stream().filter(at::isStatusUpdate).findFirst();
      if (update.isPresent()) {
        return tell(at, update.get());
      }
      // Not at the first attempt: the history of a busy run would be read without a pause.
      if (since.next().equals(at.read())
          || Activity.getExecutionContext().getInfo().getAttempt() == 1) {
        throw StarterTasks.notYet();
      }
      return new CallbackProgress(at.run(), since.next(), at.told(), at.last(), false);
    } catch (RunbookException e) {
      if (e.error() != RunbookError.RUN_UNKNOWN && e.error() != RunbookError.SIGNATURE_REFUSED) {
        throw e;
      }
      audit.refused("callback", "temporal", at.run(), e);
      return new CallbackProgress(at.run(), at.read(), at.told(), at.last(), true);
    }
  }

  private CallbackProgress tell(CallbackProgress at, RunTimeline.Entered state) {
    StartRecord start = timeline.start(at.run());
    Optional<ApiSettings.Callback> to =
        api.get().client(start.requester().name()).flatMap(ApiSettings.Client::callback);
    RunStateChange change =
        new RunStateChange(
            at.run(),
            at.run().split(":", -1)[0],
            start.target().name(),
            start.mode().word(),
            state.state(),
            at.told() + 1,
            state.at(),
            state.ended(),
            runs.links(at.run()),
            state.caveat());
    String id = state.position().execution() + "-" + state.position().event();
    Optional<String> failure = to.flatMap(callback -> post(callback, id, Json.write(change)));
    if (failure.isPresent()) {
      RunbookException why =
          new RunbookException(
              RunbookError.CONFIGURATION_INVALID,
              Text.of("client.callback", start.requester().name(), failure.get()));
      if (clock.instant().isBefore(state.at().plus(GIVE_UP))) {
        throw why;
      }
      audit.refused("callback", start.requester().name(), at.run(), why);
    }
    return new CallbackProgress(
        at.run(),
        state.position(),
        change.sequence(),
        Optional.of(state),
        state.ended() || to.isEmpty());
  }

  /**
   * Sends the callback, and returns the reason if it fails. The reason omits the URL, which may
   * contain a secret.
   */
  private Optional<String> post(ApiSettings.Callback to, String id, String body) {
    long now = clock.instant().getEpochSecond();
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(to.url()))
            .timeout(ANSWER)
            .header("Content-Type", "application/json")
            .header("webhook-id", id)
            .header("webhook-timestamp", Long.toString(now))
            .header(
                "webhook-signature",
                to.secrets().stream()
                    .map(secret -> CallbackSignature.of(secrets.find(secret), id, now, body))
                    .collect(Collectors.joining(" ")))
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    try {
      HttpResponse<InputStream> answer =
          http.send(request, HttpResponse.BodyHandlers.ofInputStream());
      // Unread: it may have no end.
      answer.body().close();
      return answer.statusCode() / 100 == 2
          ? Optional.empty()
          : Optional.of("HTTP " + answer.statusCode());
    } catch (IOException e) {
      return Optional.of(CauseText.of(e).english());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the starter is being stopped", e);
    }
  }
}
