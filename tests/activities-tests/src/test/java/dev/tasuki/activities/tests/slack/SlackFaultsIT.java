package dev.tasuki.activities.tests.slack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.processes.Await;
import dev.tasuki.protocol.activity.Announced;
import dev.tasuki.protocol.activity.Announcement;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.sandbox.slack.SlackCall;
import dev.tasuki.sandbox.slack.SlackFixture;
import dev.tasuki.sandbox.slack.Views;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What arrives when Slack refuses, hangs or limits. Time is moved, never waited for. */
class SlackFaultsIT {
  private final RunView asking = Views.asking(Instant.now(), "Replace n1?", 1);

  private static SlackFixture with(String keys) throws IOException {
    return new SlackFixture(Duration.ofSeconds(30), "signing-secrets: [env:SIGNING], " + keys);
  }

  private static Announcement news(RunView view, int run) {
    return new Announcement(
            view, new RunReference(view.id(), "run-" + run, view.runbook()), new TreeMap<>())
        .knowing(new TreeMap<>(), true);
  }

  @Test
  void aQuestionWhoseBlocksAreRefusedArrivesAsTextWithoutButtons() throws Exception {
    try (SlackFixture fixture = new SlackFixture()) {
      var known = fixture.announce(Views.running(Instant.now(), "ill"), new TreeMap<>());
      fixture.slack.faults().refuse("chat.postMessage", 1, "invalid_blocks");
      fixture.announce(asking, known);
      assertThat(fixture.question().blocks()).isEmpty();
      assertThat(fixture.question().text())
          .contains("Replace n1?", "<@U0ALICE>", "/runbook show " + Views.RUN);
    }
  }

  @Test
  void aRunMovesOnFromAnArchivedChannelWithItsOpenQuestion() throws Exception {
    try (SlackFixture fixture =
        with(
            "channels: [{ channel: C0OPENED1, targets: [prod-a], language: ja }], fallback-channel: C0OPENED2")) {
      String own = fixture.slack.addChannel("own");
      String spare = fixture.slack.addChannel("spare");
      var known = fixture.announce(asking, new TreeMap<>());
      assertThat(fixture.slack.messages(own).getLast().text()).contains("承認が必要です");
      fixture.slack.faults().archive(own);
      fixture.slack.faults().archive(SlackFixture.CHANNEL);
      fixture.announce(Views.replacing(asking, "NotReady", "gone"), known);
      assertThat(fixture.slack.messages(spare))
          .hasSize(2)
          .last()
          .asString()
          .contains("Approval needed", "tasuki.approve");
    }
  }

  @Test
  void whoCannotBeAskedInSlackIsPagedOnceAndAskedLater() throws Exception {
    try (SlackFixture fixture = new SlackFixture()) {
      fixture.slack.faults().revokeToken();
      for (int pages : List.of(0, 1, 1)) {
        assertThatThrownBy(() -> fixture.announce(asking, new TreeMap<>()))
            .hasMessageContaining("token_revoked");
        assertThat(fixture.paged)
            .hasSize(pages)
            .allMatch(page -> page.groups().equals(List.of("@sre-oncall")));
        fixture.clock.move(Duration.ofMinutes(30));
      }
      fixture.slack.faults().recover();
      fixture.announce(asking, new TreeMap<>());
      assertThat(fixture.replies("Approval needed")).hasSize(1);
    }
  }

  @Test
  void aQuestionArrivesAfterTheMessageOfItsRunWasDeleted() throws Exception {
    try (SlackFixture fixture = new SlackFixture()) {
      var known = fixture.announce(Views.running(Instant.now(), "ill"), new TreeMap<>());
      fixture.slack.delete(fixture.slack.messages().getFirst().ts());
      fixture.announce(asking, known);
      assertThat(fixture.question().thread()).contains(fixture.slack.messages().getFirst().ts());
    }
  }

  @Test
  void retryAfterHoldsForEveryRunAndADoubtOutlivesTheWait() throws Exception {
    try (SlackFixture fixture = new SlackFixture()) {
      fixture.slack.throttle("chat.postMessage", 1, 40);
      assertThatThrownBy(() -> fixture.announcer.run(news(asking, 1))).hasMessageContaining("40 s");
      Announced other = fixture.announcer.run(news(asking, 2).knowing(new TreeMap<>(), false));
      assertThat(other.later().orElseThrow().after())
          .isGreaterThanOrEqualTo(Duration.ofSeconds(40));
      assertThat(other.complete()).isFalse();
      assertThat(fixture.slack.calls()).hasSize(1);
    }
  }

  @Test
  void aSlackThatHangsKeepsOnlyAFewSlotsOfTheWorker() throws Exception {
    try (SlackFixture fixture = new SlackFixture(Duration.ofMinutes(1));
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var known = fixture.announce(Views.running(Instant.now(), "ill"), new TreeMap<>());
      Barrier hold = fixture.slack.hold("chat.update", Moment.BEFORE_EFFECT);
      var runs =
          IntStream.range(0, 30)
              .mapToObj(run ->
                  threads.submit(() ->
                      fixture.announcer.run(
                          news(Views.running(Instant.now(), "worse"), run).knowing(known, true))))
              .toList();
      boolean freed =
          Await.until(
              Duration.ofSeconds(30), () -> runs.stream().filter(Future::isDone).count() == 14);
      hold.release();
      assertThat(freed).isTrue();
    }
  }

  private record Turn(Instant at, int run, SortedMap<String, String> known) {}

  @Test
  void threeHundredRunsInTenChannelsStayWithinTheTiersAndEndRight() throws Exception {
    String rules =
        IntStream.range(0, 10)
            .mapToObj(i -> "{ channel: C0OPENED%d, runbooks: [book-%d] }".formatted(i + 1, i))
            .collect(Collectors.joining(", "));
    try (SlackFixture fixture = with("channels: [" + rules + "]")) {
      List<String> channels =
          IntStream.range(0, 10).mapToObj(i -> fixture.slack.addChannel("team-" + i)).toList();
      fixture.slack.faults().enforceTiers();
      Instant began = fixture.clock.instant();
      Instant answered = began.plus(Duration.ofMinutes(3));
      RunView done =
          Views.approved(Views.view(began, "", RunState.DONE, StepState.DONE, List.of()), 1);
      java.util.Queue<Turn> turns = new java.util.PriorityQueue<>(Comparator.comparing(Turn::at));
      IntStream.range(0, 300).forEach(run -> turns.add(new Turn(began, run, new TreeMap<>())));
      while (!turns.isEmpty()) {
        Turn turn = turns.remove();
        fixture.clock.move(Duration.between(fixture.clock.instant(), turn.at()));
        boolean asks = turn.at().isBefore(answered);
        RunView view =
            Views.replacing(asks ? asking : done, "node-replace", "book-" + turn.run() / 30);
        Announced sent = fixture.announcer.run(news(view, turn.run()).knowing(turn.known(), true));
        sent.later()
            .map(later -> turn.at().plus(later.after()))
            .or(() -> Optional.of(answered).filter(_ -> asks))
            .ifPresent(at -> turns.add(new Turn(at, turn.run(), sent.messages())));
      }
      assertThat(fixture.slack.calls()).map(SlackCall::error).containsOnly("");
      for (String channel : channels) {
        assertThat(fixture.slack.messages(channel))
            .hasSize(60)
            .allMatch(message ->
                message.text().contains(message.thread().isEmpty() ? "· done" : "Approved"));
      }
      assertThat(fixture.clock.instant()).isBefore(answered.plus(Duration.ofMinutes(12)));
    }
  }
}
