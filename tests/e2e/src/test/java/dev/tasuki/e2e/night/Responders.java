package dev.tasuki.e2e.night;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.slack.ChannelMessage;
import dev.tasuki.sandbox.slack.Gestures;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What the users of the night do and see: they type and click in Slack, and read by the API. */
final class Responders {
  static final Duration PATIENCE = Duration.ofMinutes(4);

  private final NightStage stage;
  private String id = "";
  private String channel = "";

  Responders(NightStage stage) {
    this.stage = stage;
  }

  /** Time moves on a little with each poll, so that pauses between attempts cost none. */
  <T> T await(String what, Supplier<Optional<T>> look) {
    AtomicReference<Optional<T>> seen = new AtomicReference<>(Optional.empty());
    boolean came =
        Await.until(
            PATIENCE,
            () -> {
              seen.set(look.get());
              if (seen.get().isEmpty()) {
                stage.nudge();
              }
              return seen.get().isPresent();
            });
    if (!came) {
      throw new AssertionError(
          "never: %s%n%s"
              .formatted(what, get("/api/v1/incidents?all=true", DemoPerson.HANAKO).body()));
    }
    return seen.get().orElseThrow();
  }

  /** From now on all is about the incident of this title; it has its channel. */
  IncidentView attend(String title) {
    IncidentView view =
        await(
            "an incident with a channel",
            () ->
                read("/api/v1/incidents", IncidentView[].class).stream()
                    .flatMap(Stream::of)
                    .filter(it -> it.opening().title().equals(title) && !it.channel().isEmpty())
                    .findFirst());
    id = view.id();
    channel = view.channel();
    return view;
  }

  IncidentView incident(String what, Predicate<IncidentView> condition) {
    return await(what, () -> read("/api/v1/incidents/" + id, IncidentView.class).filter(condition));
  }

  RunView run(String run, String what, Predicate<RunView> condition) {
    return await(
        run + " " + what,
        () ->
            read("/api/v1/runs/" + encoded(run), RunPage.class)
                .map(RunPage::view)
                .filter(condition));
  }

  /** The newest message of the incident's channel that has all these texts. */
  ChannelMessage message(String... texts) {
    return await(
        "a message with " + List.of(texts), () -> messages(texts).reversed().stream().findFirst());
  }

  List<ChannelMessage> messages(String... texts) {
    return stage.slack().messages(channel).stream()
        .filter(message -> Stream.of(texts).allMatch(message.toString()::contains))
        .toList();
  }

  Gestures in(String person) {
    return stage.slack().as(stage.person(person).slackUser()).in(channel);
  }

  /** Types a line behind {@code /runbook}; what the person is told. */
  String type(String person, String line) throws InterruptedException {
    return told(person, () -> in(person).command(line));
  }

  /** Gives the incident a command that has to count. */
  void say(String person, String words) throws InterruptedException {
    assertThat(type(person, "incident " + words)).doesNotContain("TSK");
  }

  String click(String person, ChannelMessage message, String button) throws InterruptedException {
    return told(person, () -> in(person).click(message, button));
  }

  String submit(String person) throws InterruptedException {
    return told(person, () -> in(person).submit());
  }

  /** Starts a runbook in the channel, which makes it a run of the incident. */
  String start(String person, String line) throws InterruptedException {
    in(person).command("start " + line + " target=prod-a mode=execute");
    in(person).click(in(person).awaitTold("Nothing was started yet"), "tasuki.plan");
    in(person).awaitWindow("This is production");
    in(person).fill("name", "prod-a");
    String told = submit(person);
    assertThat(told).contains("Started");
    return told.split("`", -1)[1];
  }

  /** The fake's user, who is Hanako, does it. */
  void acknowledgeInThePager(String key) {
    String event =
        Json.write(
            Map.of(
                "routing_key",
                stage.systems().token(),
                "event_action",
                "acknowledge",
                "dedup_key",
                key));
    assertThat(
            send(HttpRequest.newBuilder(URI.create(stage.systems().url() + "/pager/v2/enqueue"))
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(event)))
                .statusCode())
        .isEqualTo(202);
  }

  static HttpResponse<String> send(HttpRequest.Builder request) {
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
    }
  }

  private interface Gesture {
    void make() throws InterruptedException;
  }

  private String told(String person, Gesture gesture) throws InterruptedException {
    String user = stage.person(person).slackUser();
    int before = stage.slack().ephemeral(user).size();
    gesture.make();
    assertThat(Await.until(PATIENCE, () -> stage.slack().ephemeral(user).size() > before))
        .as(() -> person + " gets an answer, and sees " + stage.slack().modal(user))
        .isTrue();
    return stage.slack().ephemeral(user).get(before).text();
  }

  StarterApi.Answer get(String path, String person) {
    return stage.api().get(path, stage.person(person));
  }

  /** Empty while starter or worker is away. */
  private <T> Optional<T> read(String path, Class<T> type) {
    try {
      return Optional.of(get(path, DemoPerson.HANAKO))
          .filter(answer -> answer.status() == 200)
          .map(answer -> Json.read(answer.body(), type));
    } catch (RunbookException e) {
      return Optional.empty();
    }
  }

  static String encoded(String run) {
    return URLEncoder.encode(run, StandardCharsets.UTF_8);
  }
}
