package dev.tasuki.activities.tests.slack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.slack.IncidentRouting;
import dev.tasuki.activities.slack.PostMessageHandler;
import dev.tasuki.catalogue.slack.PostMessage.Input;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.sandbox.slack.FakeSlack;
import dev.tasuki.sandbox.slack.SlackFixture;
import dev.tasuki.sandbox.slack.Views;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PostMessageTest {
  /** Records how many messages stood in the channel at each fence. */
  record RecordingAttempt(ActionCall call, FakeSlack slack, List<Integer> fences)
      implements Attempt {
    @Override
    public void fence() {
      fences.add(slack.messages().size());
    }

    @Override
    public void progress(Map<String, Object> progress) {
      assertThat(progress).containsOnlyKeys("sending");
    }

    @Override
    public Map<String, Object> lastProgress() {
      return Map.of();
    }

    @Override
    public void pause(Duration duration) {
      throw new AssertionError("posting does not wait");
    }
  }

  static RecordingAttempt attempt(SlackFixture fixture, int group) {
    ActionCall call =
        new ActionCall(
            new TreeMap<>(),
            Target.none(),
            Views.REFERENCE,
            Mode.EXECUTE,
            "notify",
            group,
            1,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            new Lineage(Optional.of("run-1"), Instant.now()),
            List.of());
    return new RecordingAttempt(call, fixture.slack, new ArrayList<>());
  }

  @Test
  void postsAfterTheFenceAndTheProbeFindsItByItsToken() throws Exception {
    try (SlackFixture fixture = new SlackFixture()) {
      PostMessageHandler handler =
          new PostMessageHandler(fixture.api, SlackFixture.CHANNEL, IncidentRouting.NONE);
      Input input = new Input("", "Ready again <!here> & well");
      RecordingAttempt mine = attempt(fixture, 1);
      assertThat(handler.probe(input, mine)).isInstanceOf(ProbeAnswer.DidNotHappen.class);

      var outcome = handler.act(input, mine);
      assertThat(mine.fences()).containsExactly(0);
      assertThat(fixture.slack.messages())
          .singleElement()
          .satisfies(m -> assertThat(m.text()).isEqualTo("Ready again &lt;!here&gt; &amp; well"));
      assertThat(handler.probe(input, mine))
          .isInstanceOfSatisfying(
              ProbeAnswer.Happened.class,
              found ->
                  assertThat(found.answer().output())
                      .containsEntry("message", outcome.output().message()));
      assertThat(handler.probe(input, attempt(fixture, 2)))
          .isInstanceOf(ProbeAnswer.DidNotHappen.class);
    }
  }
}
