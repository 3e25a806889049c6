package dev.tasuki.sandbox.slack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.protocol.activity.Announcement;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.parts.CoveredStep;
import dev.tasuki.runs.view.parts.GivenAnswer;
import dev.tasuki.slack.run.ApprovalRequestMessage;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Whoever is needed is called in a new message, and told what became of it. */
class CallsForUsersTest {
  private static final String ALICE = "<@" + SlackFixture.ALICE + ">";
  private static final String BOB = "<@" + SlackFixture.BOB + ">";
  private final Instant now = Instant.now();

  private SortedMap<String, String> after(
      SlackFixture fixture, RunView view, Duration passed, SortedMap<String, String> known) {
    return fixture
        .announcer
        .run(
            new Announcement(
                view,
                Views.REFERENCE,
                known,
                Optional.of(now.plus(passed)),
                Optional.of(now).filter(_ -> view.progress().now().startsWith("paused"))))
        .messages();
  }

  @Test
  void aHeldRunCallsThoseWhoMayActInAMessageOfItsOwn() throws Exception {
    try (SlackFixture fixture = new SlackFixture()) {
      var known = fixture.announce(Views.running(now, "ill"), new TreeMap<>());
      fixture.announce(Views.held(now, false), known);
      assertThat(fixture.replies("has stopped and needs a person"))
          .singleElement()
          .asString()
          .contains(ALICE, "web-1 and web-2 could not be evicted")
          .contains("tasuki.way.retry", "tasuki.way.skip", "replace/drain")
          .contains("https://temporal.example.com/runs/node-replace%3Aprod-a%3A7f3ak29q5d")
          .doesNotContain(BOB, "may have happened");
    }
  }

  @Test
  void whoIsCalledToAnUnknownOutcomeIsToldToLookFirst() throws Exception {
    try (SlackFixture fixture = new SlackFixture()) {
      fixture.announce(Views.held(now, true), new TreeMap<>());
      assertThat(fixture.replies("has stopped"))
          .singleElement()
          .asString()
          .contains("may have happened", "Check whether it did");
    }
  }

  @Test
  void peopleAreRemindedAndAfterHalfAnHourThoseBehindThemAreWokenOnce() throws Exception {
    try (SlackFixture fixture = new SlackFixture()) {
      RunView held = Views.held(now, false);
      var known = after(fixture, held, Duration.ZERO, new TreeMap<>());
      known = after(fixture, held, Duration.ofMinutes(14), known);
      assertThat(fixture.replies("has stopped")).hasSize(1);
      known = after(fixture, held, Duration.ofMinutes(15), known);
      assertThat(fixture.replies("Still waiting")).singleElement().asString().contains(ALICE);
      assertThat(fixture.paged).isEmpty();
      known = after(fixture, held, Duration.ofMinutes(30), known);
      assertThat(fixture.replies("Escalated to")).singleElement().asString().contains(ALICE, BOB);
      after(fixture, held, Duration.ofMinutes(31), known);
      assertThat(fixture.replies("has stopped")).hasSize(3);
      assertThat(fixture.paged)
          .singleElement()
          .satisfies(p -> {
            assertThat(p.groups()).containsExactly("@leads");
            assertThat(p.summaryText().english()).contains("Replace a node", "prod-a", Views.RUN);
          });
    }
  }

  @Test
  void whatNobodyIsNeededForAnyMoreSaysSoAndOffersNoCommand() throws Exception {
    try (SlackFixture fixture = new SlackFixture()) {
      var known = after(fixture, Views.held(now, false), Duration.ZERO, new TreeMap<>());
      known = after(fixture, Views.held(now, false), Duration.ofMinutes(15), known);
      RunView retried =
          Views.running(now, "ill")
              .withAnswers(
                  List.of(
                      new GivenAnswer(
                          "replace/drain",
                          1,
                          "retry",
                          "ben",
                          now,
                          "role mended",
                          new TreeMap<>(),
                          true),
                      new GivenAnswer(
                          "replace/drain", 2, "skip", "aiko", now, "", new TreeMap<>(), true)));
      var settled = fixture.announce(retried, known);
      assertThat(fixture.replies("No longer waiting for a response"))
          .hasSize(2)
          .allSatisfy(text ->
              assertThat(text)
                  .contains("tried again by ben, <!date^", "role mended")
                  .doesNotContain("aiko"));
      assertThat(fixture.replies("tasuki.way")).isEmpty();
      long updates = fixture.slack.count("chat.update");
      fixture.announce(Views.running(now, "ill"), settled);
      assertThat(fixture.slack.count("chat.update")).isEqualTo(updates);
    }
  }

  @Test
  void aPausedRunAndAnOpenFormCallPeopleToo() throws Exception {
    try (SlackFixture fixture = new SlackFixture()) {
      after(fixture, Views.paused(now), Duration.ZERO, new TreeMap<>());
      assertThat(fixture.replies("is paused"))
          .singleElement()
          .asString()
          .contains(ALICE, "決済障害", "tasuki resume --all");
    }
    try (SlackFixture fixture = new SlackFixture()) {
      after(fixture, Views.inAForm(now), Duration.ZERO, new TreeMap<>());
      assertThat(fixture.replies("needs an answer"))
          .singleElement()
          .asString()
          .contains(BOB, "What broke the node?", "tasuki.answer")
          .doesNotContain(ALICE);
    }
  }

  @Test
  void aQuestionCallsThoseWhoMayDecide() throws Exception {
    try (SlackFixture fixture = new SlackFixture()) {
      fixture.announce(Views.asking(now, "Replace n1?", 1), new TreeMap<>());
      assertThat(fixture.replies("Approval needed"))
          .singleElement()
          .asString()
          .contains(ALICE, "https://temporal.example.com/runs/")
          .doesNotContain(BOB);
    }
  }

  private static GivenAnswer said(
      String what, String who, Instant at, String why, boolean settled) {
    return new GivenAnswer("replace", 1, what, who, at, why, new TreeMap<>(), settled);
  }

  private String closed(RunView after) throws Exception {
    try (SlackFixture fixture = new SlackFixture()) {
      var known = fixture.announce(Views.asking(now, "Replace n1?", 1), new TreeMap<>());
      assertThat(fixture.replies("Replace n1?").getFirst()).contains("Please decide");
      fixture.announce(after, known);
      String text = fixture.replies("Replace n1?").getFirst();
      assertThat(text)
          .doesNotContain(
              "Approval needed",
              "Please decide",
              "Needs:",
              "tasuki.approve",
              "If you approve",
              "Expires")
          .contains("prod-a · production");
      return text;
    }
  }

  @Test
  void anAnsweredQuestionSaysWhoSaidWhatWhenAndWhy() throws Exception {
    RunView running = Views.running(now, "");
    assertThat(
            closed(
                running.withAnswers(
                    List.of(
                        said("approve", "aiko", now.minusSeconds(60), "", true),
                        said("approve", "ben", now, "n1 は交換待ち", true)))))
        .contains("Approved · Replace n1?", "approved by aiko", "approved by ben", "n1 は交換待ち")
        .contains("<!date^" + now.getEpochSecond());
    assertThat(closed(running.withAnswers(List.of(said("deny", "ben", now, "not now", true)))))
        .contains("Denied · Replace n1?", "denied by ben", "not now");
    assertThat(closed(running.withAnswers(List.of(said("break-glass", "ben", now, "", true)))))
        .contains("passed by ben alone", "has to review it");
  }

  @Test
  void aQuestionWhosePremiseIsGoneClosesWithTheReason() throws Exception {
    SortedMap<String, Object> ended =
        Json.tree(Views.view(now, "", RunState.NO_ACTION, StepState.SKIPPED, List.of()));
    Text result =
        Text.of("now.ended", "no-action", "There is nothing left to do: n1 is Ready again.");
    ended.putAll(Map.of("now", result.english(), "nowText", result));

    assertThat(closed(Json.read(Json.write(ended), RunView.class)))
        .contains("Closed · ", "*Result:* There is nothing left to do: n1 is Ready again.");
  }

  @Test
  void aResolvedAlertHasItsTimeInTheZoneOfTheReader() throws Exception {
    Instant resolved = Instant.parse("2026-11-22T09:00:00Z");
    try (SlackFixture fixture = new SlackFixture()) {
      fixture.announce(
          Views.running(now, "the alert Hot is resolved since " + resolved), new TreeMap<>());

      assertThat(Json.write(fixture.slack.messages()))
          .contains("is resolved since <!date^" + resolved.getEpochSecond());
    }
  }

  @Test
  void aQuestionThatNobodyApprovedIsNotRecordedAsApproved() throws Exception {
    RunView running = Views.running(now, "");
    assertThat(closed(Views.approved(running, 2)))
        .contains("Asked again · ")
        .doesNotContain("pproved");
    assertThat(closed(running.withAnswers(List.of(said("done", "ben", now, "by hand", true)))))
        .contains("Closed · ")
        .doesNotContain("pproved");
  }

  @Test
  void aRequestHasEveryEffectOnceAndKeepsActionsAndInputsBehindDetails() throws Exception {
    TreeMap<String, Object> input = new TreeMap<>();
    IntStream.range(0, 11).forEach(i -> input.put("input" + i, i));
    List<String> effects = IntStream.range(0, 13).mapToObj(i -> "evicts pod-" + i).toList();
    CoveredStep step =
        new CoveredStep(
            "replace/drain",
            "kubernetes.drain-node",
            Risk.DISRUPTIVE,
            input,
            new TreeMap<>(),
            effects.stream().map(Text::unkeyed).toList(),
            Text.literal("uncordon"),
            Fidelity.FULL);
    RunView view = Views.asking(now, "Replace n1?", 1);
    view =
        Views.replacing(
            view,
            Json.write(view.open().approvals().getFirst().steps()),
            Json.write(List.of(step)));
    try (SlackFixture fixture = new SlackFixture()) {
      fixture.announce(view, new TreeMap<>());
      String blocks = Json.write(fixture.question().blocks());
      effects.forEach(effect -> assertThat(blocks.split(effect + "\\b", -1)).as(effect).hasSize(2));
      assertThat(blocks)
          .contains("can be undone")
          .doesNotContain("kubernetes.drain-node", "input0", "uncordon");
      ApprovalRequestMessage message = new ApprovalRequestMessage(Locale.ENGLISH, fixture.around());
      assertThat(Json.write(message.details(view, view.open().approvals().getFirst())))
          .contains("kubernetes.drain-node", "input0", "input10", "input9", "uncordon");
    }
  }

  @Test
  void anInputStaysInTheRequestWhereTheEffectOnlyNamesACall() throws Exception {
    Text calls = Text.of("aws.calls", "rds:RebootDBInstance", "prod", "ap-northeast-1");
    CoveredStep step =
        new CoveredStep(
            "reboot",
            "aws.call",
            Risk.DISRUPTIVE,
            new TreeMap<>(
                Map.of(
                    "service",
                    "rds",
                    "params",
                    Map.of(
                        "DBInstanceIdentifier",
                        "orders",
                        "routing",
                        Map.of("weights", Map.of(), "zones", List.of("a".repeat(90), "b"))))),
            new TreeMap<>(),
            List.of(calls),
            Text.of("value.none"),
            Fidelity.NONE);
    try (SlackFixture fixture = new SlackFixture()) {
      fixture.announce(
          Views.asking(now, Views.question(now, "Reboot it?", List.of(step))), new TreeMap<>());
      assertThat(Json.write(fixture.question().blocks()))
          .contains(
              "DBInstanceIdentifier `orders`", "routing.weights (empty)", "routing.zones.2 `b`")
          .doesNotContain("…", "service");
    }
  }

  @Test
  void everyMessageOfADrillIsMarkedOnceAlsoAfterItsDecision() throws Exception {
    try (SlackFixture fixture = new SlackFixture()) {
      SortedMap<String, String> known = new TreeMap<>();
      for (RunView view :
          List.of(
              Views.asking(now, "Replace n1?", 1),
              Views.held(now, false),
              Views.approved(Views.running(now, "ill"), 1))) {
        known =
            fixture
                .announcer
                .run(new Announcement(view, Views.REFERENCE, known).on(Occasion.of("", true)))
                .messages();
        assertThat(fixture.slack.messages())
            .hasSizeGreaterThan(1)
            .allSatisfy(message -> {
              assertThat(message.text()).startsWith("TRAINING ");
              assertThat(Json.write(message.blocks())).containsOnlyOnce("TRAINING");
            });
      }
    }
  }

  @Test
  void aQuestionSaysWhatChangedHowManyAreStillNeededAndWhatCannotBeUndone() throws Exception {
    RunView view = Views.asking(now, "Replace n1?", 1);
    for (String[] pair :
        new String[][] {
          {"\"approvals\":[[", "\"approvals\":[[\"@sre-oncall\"],[\"@leads\"],["},
          {"\"missing\":[[", "\"missing\":[[\"@leads\"],["},
          {"\"approved\":[]", "\"approved\":[\"aiko\"]"},
          {"\"differences\":[]", "\"differences\":[\"the instance is another one\"]"},
          {"\"confirm\":\"\"", "\"confirm\":\"prod-a\""},
          {"\"revision\":1", "\"revision\":2"},
          {"\"undoText\":\"uncordon\"", "\"undoText\":[\"none\",\"It is gone.\"]"},
          {"uncordon", "none: It is gone."}
        }) {
      view = Views.replacing(view, pair[0], pair[1]);
    }
    try (SlackFixture fixture = new SlackFixture()) {
      fixture.announce(view, new TreeMap<>());
      assertThat(fixture.question().toString())
          .contains("prod-a · production", "1 of @leads, 2 of @sre-oncall")
          .contains("*Approved by:* aiko (1 of 3) · *Still needs:* 1 of @leads, 1 of @sre-oncall")
          .contains("asked before:* the instance is another one")
          .contains("disruptive · *Dry run:* full", "disruptive · No undo. It is gone.")
          .contains("*To approve:* type", "tasuki.approve-typed");
    }
  }

  @Test
  void theEffectBeginsWithTheWorst() throws Exception {
    for (String[] risks :
        List.of(
            new String[] {"reversible", "irreversible"},
            new String[] {"disruptive", "reversible", "dangerous"},
            new String[] {"irreversible", "reversible"})) {
      try (SlackFixture fixture = new SlackFixture()) {
        fixture.announce(Views.asking(now, Views.ofRisks(now, risks)), new TreeMap<>());
        assertThat(fixture.replies("Effect:").getFirst())
            .containsPattern("Effect:\\* effect of (irreversible|dangerous)");
      }
    }
  }

  @Test
  void aChangeThatIsNotVerifiedIsNotAnnouncedAsDone() throws Exception {
    SortedMap<String, Object> json = Json.tree(Views.running(now, "ill"));
    json.put("state", "done");
    json.put("verified", false);
    try (SlackFixture fixture = new SlackFixture()) {
      fixture.announce(Json.convert(json, RunView.class), new TreeMap<>());

      assertThat(fixture.slack.messages().toString()).contains("changed, not verified");
    }
  }
}
