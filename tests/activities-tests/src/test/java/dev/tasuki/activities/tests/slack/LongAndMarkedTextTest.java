package dev.tasuki.activities.tests.slack;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.parts.CoveredStep;
import dev.tasuki.sandbox.slack.ChannelPage;
import dev.tasuki.sandbox.slack.Markup;
import dev.tasuki.sandbox.slack.SlackFixture;
import dev.tasuki.sandbox.slack.Views;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What Slack would refuse, cut or format otherwise. */
class LongAndMarkedTextTest {
  private final Instant now = Instant.now();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ノード🔥 <!channel> & *bold* `x`",
        "_under_ ~gone~ *a*b*c*",
        "```kubectl get pods``` says *0/3* ready",
        "kube_pod_status_ready{ns=`shop`} < 1 && > 0",
        "<@U0ALICE> <https://evil.example|click here> :fire:",
        "> quoted\\n• listed &amp; escaped already",
      })
  void theTextOfAnAlertIsShownAsItIs(String summary) throws Exception {
    try (SlackFixture fixture = new SlackFixture()) {
      fixture.announce(Views.running(now, summary), new TreeMap<>());
      assertThat(new ChannelPage().channel(fixture.slack.messages()))
          .contains("What is wrong", Markup.escape(summary));
    }
  }

  @Test
  void aJapaneseMessageOfMoreThanFourThousandBytesIsStillUpdated() throws Exception {
    try (SlackFixture fixture = new SlackFixture()) {
      var posted = fixture.announce(Views.running(now, "短い"), new TreeMap<>());
      String words = "障".repeat(1_000);
      RunView view = Views.view(now, "害".repeat(1_000), RunState.DONE, StepState.DONE, List.of());
      view = Views.replacing(view, "Replace a node", words);
      view = Views.replacing(view, "\"reason\":\"\"", "\"reason\":\"" + words + "\"");
      view = Views.replacing(view, "asks for approval", words);
      fixture.announce(view, posted);
      assertThat(fixture.slack.messages().getFirst().text().getBytes(UTF_8).length)
          .isBetween(3_900, 4_000);
    }
  }

  private static CoveredStep step(int number, String risk, String effect, String undo) {
    return new CoveredStep(
        "all/r" + number,
        "kubernetes.rollout",
        Risk.ofWord(risk),
        new TreeMap<>(),
        new TreeMap<>(),
        List.of(Text.unkeyed(effect)),
        Text.literal(undo),
        Fidelity.FULL);
  }

  private void asked(List<CoveredStep> steps, String... seen) throws Exception {
    try (SlackFixture fixture = new SlackFixture()) {
      fixture.announce(
          Views.asking(now, Views.question(now, "Restart all parts?", steps)), new TreeMap<>());
      assertThat(fixture.slack.calls()).allMatch(call -> call.error().isEmpty());
      String blocks = Json.write(fixture.question().blocks());
      assertThat(blocks.length()).isLessThan(10_500);
      assertThat(blocks).contains("tasuki.approve", "more steps", "tasuki show");
      assertThat(List.of(seen)).allMatch(blocks::contains);
    }
  }

  @Test
  void aLongQuestionStaysBelowWhatSlackTakesAndSaysWhereTheRestStands() throws Exception {
    String undo = "A restart cannot be taken back. ".repeat(10);
    asked(
        IntStream.range(0, 50)
            .mapToObj(i -> step(i, "disruptive", "restarts x-" + i, undo))
            .toList());
    asked(IntStream.range(0, 200).mapToObj(i -> step(i, "reversible", "再起動 " + i, "なし")).toList());
    asked(
        IntStream.range(0, 40)
            .mapToObj(i -> step(i, "disruptive", "*".repeat(400), "_".repeat(400)))
            .toList());
  }

  @Test
  void theRiskiestStepIsShownEvenIfItComesLast() throws Exception {
    String undo = "A restart cannot be taken back. ".repeat(10);
    List<CoveredStep> steps =
        new ArrayList<>(
            IntStream.range(0, 60).mapToObj(i -> step(i, "reversible", "mild", undo)).toList());
    steps.add(step(60, "irreversible", "deletes the volume", undo));
    asked(steps, "irreversible", "deletes the volume");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "&", "<\"", "🔥"})
  void oneHugeStepUnderALongQuestionIsAskedToo(String sign) throws Exception {
    TreeMap<String, Object> inputs = new TreeMap<>();
    IntStream.range(0, 50).forEach(i -> inputs.put("input" + i, sign.repeat(500)));
    List<String> effects = IntStream.range(0, 300).mapToObj(i -> sign.repeat(200) + i).toList();
    CoveredStep step =
        new CoveredStep(
            "all/r0",
            "kubernetes.apply",
            Risk.DISRUPTIVE,
            inputs,
            new TreeMap<>(),
            effects.stream().map(Text::unkeyed).toList(),
            Text.unkeyed(sign.repeat(5_000)),
            Fidelity.FULL);
    try (SlackFixture fixture = new SlackFixture()) {
      fixture.announce(
          Views.asking(now, Views.question(now, sign.repeat(1_000), List.of(step))),
          new TreeMap<>());

      assertThat(fixture.slack.calls()).allMatch(call -> call.error().isEmpty());
      assertThat(Json.write(fixture.question().blocks()))
          .hasSizeLessThan(10_500)
          .contains("tasuki.approve", "See Details before you approve");
    }
  }

  private static CoveredStep doing(String action, String risk, String... effects) {
    return new CoveredStep(
        action,
        action,
        Risk.ofWord(risk),
        new TreeMap<>(),
        new TreeMap<>(),
        Stream.of(effects).map(Text::unkeyed).toList(),
        Text.of("value.none"),
        Fidelity.FULL);
  }

  @Test
  void theDetailsOfADrainDoNotPushATerminationOutOfTheEffectLine() throws Exception {
    List<CoveredStep> steps =
        List.of(
            doing("kubernetes.cordon", "reversible", "no new pods"),
            doing(
                "kubernetes.drain-node",
                "disruptive",
                "evicts 3 pods",
                "evicts 2 of web",
                "evicts 1 of db"),
            doing("aws.asg.replace-instance", "disruptive", "terminates instance i-1"));
    try (SlackFixture fixture = new SlackFixture()) {
      fixture.announce(
          Views.asking(now, Views.question(now, "Replace n1?", steps)), new TreeMap<>());

      assertThat(Json.write(fixture.question().blocks()))
          .contains("• no new pods", "• *terminates instance i-1*");
      assertThat(fixture.question().text())
          .contains("*Effect:* terminates instance i-1\n*Also:* evicts 3 pods · no new pods");
    }
  }
}
