package dev.tasuki.activities.tests.slack;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.notice.ChatNotices;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.webhook.ChatWebhooks;
import dev.tasuki.activities.webhook.RunNotices;
import dev.tasuki.activities.webhook.WebhookAnnouncer;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.console.RunPageLinks;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.incidents.model.IncidentNotice;
import dev.tasuki.incidents.rule.PagingMethod;
import dev.tasuki.protocol.activity.Announced;
import dev.tasuki.protocol.activity.Announcement;
import dev.tasuki.protocol.incident.IncidentDelivery;
import dev.tasuki.protocol.incident.IncidentTold;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.view.LocalTimes;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.asked.AskedCard;
import dev.tasuki.runs.view.asked.CardRow;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.slack.RecordingIncidents;
import dev.tasuki.sandbox.slack.Views;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Teams and Google Chat, as a server that takes only the payloads that they publish. */
class ChatWebhooksTest {
  private static final String SIGNATURE = "sig=s3cr3t";
  private static final String HOSTILE = "<users/all> <a href=x>[a](https://b.example)</a>";
  private static final String YAML =
      """
      outbound: { allow-loopback: true }
      links: { starter: "https://tasuki.shop.test" }
      console: { enabled: true }
      clusters: { prod-b: { kubeconfig: unused } }
      systems:
        ops: { kind: teams, webhook: "env:TEAMS" }
        space: { kind: google-chat, webhook: "env:GOOGLE" }
        other: { kind: teams, webhook: "env:TEAMS", targets: [prod-b] }
      """;

  @AutoClose private final LoopbackHttp server = LoopbackHttp.start(0, this::take);
  private final List<String> teams = new CopyOnWriteArrayList<>();
  private final List<String> google = new CopyOnWriteArrayList<>();
  private final Instant now = Instant.now();
  private final TasukiConfiguration configuration;
  private volatile int teamsAnswers = 202;
  private String teamsAddress = server.url() + "/teams?" + SIGNATURE;

  ChatWebhooksTest(@TempDir Path folder) throws IOException {
    Loaded loaded =
        ConfigurationReader.read(
            Files.writeString(folder.resolve("tasuki.yml"), YAML), new TreeMap<>());
    configuration = loaded.configuration().orElseThrow(() -> new AssertionError(loaded.text()));
  }

  private Optional<LoopbackHttp.Response> take(LoopbackHttp.Request request) {
    JsonNode body = Json.read(request.body().text(), JsonNode.class);
    boolean ofTeams = request.path().equals("/teams");
    boolean shaped =
        ofTeams
            ? body.path("type").asText().equals("message")
                && body.at("/attachments/0/contentType")
                    .asText()
                    .equals("application/vnd.microsoft.card.adaptive")
                && body.at("/attachments/0/content/type").asText().equals("AdaptiveCard")
            : body.at("/cardsV2/0/card/sections/0/widgets/0/textParagraph/text").isTextual();
    int status = shaped && SIGNATURE.equals(request.query()) ? (ofTeams ? teamsAnswers : 200) : 400;
    if (status < 300) {
      (ofTeams ? teams : google).add(body.toString());
    }
    return Optional.of(LoopbackHttp.Response.json(status, Map.of()));
  }

  /** Each is a worker that has just started. */
  private ChatWebhooks webhooks() {
    Secrets secrets =
        Secrets.of(Map.of("TEAMS", teamsAddress, "GOOGLE", server.url() + "/google?" + SIGNATURE));
    return new ChatWebhooks(new Systems(configuration.systems(), secrets::find));
  }

  private Announced announce(
      RunView view, SortedMap<String, String> known, Optional<Occasion> occasion) {
    RunNotices notices =
        new RunNotices(Locale.ENGLISH, ZoneOffset.UTC, RunPageLinks.of(configuration)::page);
    return new WebhookAnnouncer(webhooks(), notices, Optional.empty())
        .run(new Announcement(view, Views.REFERENCE, known).on(occasion).knowing(known, true));
  }

  private Announced announce(RunView view, SortedMap<String, String> known) {
    return announce(view, known, Optional.empty());
  }

  @Test
  void anApprovalRequestAHoldAndTheEndArePostedOnceEachWithTheLinkToTheConsole() {
    RunView asking = Views.asking(now, "Replace n1?", 1);
    RunView ended = Views.view(now, "", RunState.NO_ACTION, StepState.SKIPPED, List.of());
    SortedMap<String, String> known = new TreeMap<>();
    for (RunView view :
        List.of(Views.running(now, "ill"), asking, asking, Views.held(now, false), ended, ended)) {
      known = announce(view, known).messages();
    }

    assertThat(List.of(teams, google))
        .allSatisfy(posted ->
            assertThat(posted)
                .allMatch(it ->
                    it.contains("https://tasuki.shop.test/console/runs/node-replace%3Aprod-a%3A"))
                .satisfiesExactly(
                    it ->
                        assertThat(it)
                            .contains("Approval needed: Replace a node on prod-a", "Replace n1?"),
                    it -> assertThat(it).contains("is held", "could not be evicted"),
                    it -> assertThat(it).contains("no action")));
  }

  @Test
  void whatIsLeftOpenHasANoticeOfItsOwn() {
    var _ = announce(Views.leftOpen(now), new TreeMap<>());
    assertThat(teams.getFirst()).contains("A cleanup of Replace a node", "Security group sg-1");
  }

  @Test
  void theTextOfAnAlertBecomesNoMarkupAndADrillIsMarked() {
    var _ = announce(Views.asking(now, HOSTILE, 1), new TreeMap<>(), Occasion.of("", true));

    assertThat(teams)
        .singleElement()
        .asString()
        .contains(HOSTILE, "TRAINING")
        .doesNotContain("\"TextBlock\"");
    assertThat(google)
        .singleElement()
        .asString()
        .contains("&lt;users/all&gt;", "TRAINING")
        .doesNotContain("<a ", "<users");
  }

  @Test
  void aWebhookThatFailsIsTriedAgainAndHoldsUpNoOther() {
    RunView asking = Views.asking(now, "Replace n1?", 1);
    teamsAnswers = 429;
    Announced first = announce(asking, new TreeMap<>());
    assertThat(first.later()).isPresent();
    assertThat(google).hasSize(1);

    teamsAnswers = 202;
    assertThat(announce(asking, first.messages()).later()).isEmpty();
    assertThat(List.of(teams.size(), google.size())).containsExactly(1, 1);
  }

  @Test
  void nothingRestrictedIsPosted() {
    Occasion restricted = new Occasion("", false, Optional.of("@csirt"), Optional.empty());
    var _ = announce(Views.asking(now, "Replace n1?", 1), new TreeMap<>(), Optional.of(restricted));
    var _ = page("@csirt");

    assertThat(teams).isEmpty();
    assertThat(google).isEmpty();
  }

  private IncidentTold page(String restrictedTo) {
    RecordingIncidents incident = new RecordingIncidents();
    incident.restrictedTo = restrictedTo;
    IncidentNotice notice =
        new IncidentNotice(
            "key",
            IncidentNotice.Kind.CALL,
            List.of("@sre"),
            PagingMethod.SLACK,
            "call-1",
            "",
            Optional.empty(),
            Optional.empty(),
            1,
            now);
    return new ChatNotices(Optional.empty(), webhooks(), _ -> Optional.empty(), configuration)
        .post(new IncidentDelivery(incident.view(), notice, new TreeMap<>()))
        .orElse(new IncidentTold(List.of(), List.of(), Optional.empty()));
  }

  @Test
  void aPageOfAnIncidentIsPostedWithItsLink() {
    assertThat(Text.inEnglish(page("").missedTexts())).isEmpty();
    assertThat(teams)
        .singleElement()
        .asString()
        .contains(
            "INC-2026-0142 SEV2: Checkout fails",
            "Paging @sre",
            "/console/incidents/INC-2026-0142");
  }

  @Test
  void aFailureNamesTheWebhookAndNeverItsAddress() {
    teamsAnswers = 404;
    IncidentTold refused = page("");
    assertThat(Text.inEnglish(refused.missedTexts()))
        .singleElement()
        .asString()
        .contains("\"ops\"", "404");
    assertThat(refused.again()).isFalse();

    teamsAddress = "teams?" + SIGNATURE;
    assertThat(Text.inEnglish(page("").missedTexts()))
        .singleElement()
        .asString()
        .contains("not an https address")
        .doesNotContain("s3cr3t");

    teamsAddress = server.url() + "/teams?" + SIGNATURE;
    server.close();
    IncidentTold unanswered = page("");
    assertThat(Text.inEnglish(unanswered.missedTexts()))
        .hasSize(2)
        .noneMatch(why -> why.contains("s3cr3t"));
    assertThat(unanswered.again()).isTrue();
  }

  @Test
  void theFindingOfADiagnosisIsPostedWithItsFixAndTheLinkToTheRun() {
    var _ = announce(Views.diagnosed(now, RunState.DONE), new TreeMap<>());

    assertThat(List.of(teams, google))
        .allSatisfy(posted ->
            assertThat(posted)
                .singleElement()
                .asString()
                .containsSubsequence(
                    "diagnosed, nothing changed",
                    "Impact: 35 %",
                    "Cause: api crashes",
                    "log line 1",
                    "Roll api back")
                .contains("/console/runs/node-replace"));
  }

  @Test
  void everyRowOfACardIsPostedAndTheChangesTakeTheLinesThatAreLeft() {
    RunView crowded = Views.asking(now, "Replace n1?", 20);
    for (RunView view : List.of(crowded, Views.held(now, true), Views.inAForm(now))) {
      var _ = announce(view, new TreeMap<>());

      List<String> rows =
          AskedCard.all(view, Locale.ENGLISH, it -> LocalTimes.in(it, ZoneOffset.UTC))
              .getFirst()
              .rows()
              .stream()
              .map(CardRow::plain)
              .toList();
      assertThat(List.of(teams.getLast(), google.getLast()))
          .allSatisfy(posted -> assertThat(posted).contains(rows));
    }
    assertThat(teams.getFirst()).contains("— disruptive · can be undone", "more changes");
  }
}
