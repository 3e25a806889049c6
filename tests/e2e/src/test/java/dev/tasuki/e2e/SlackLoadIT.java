package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.Await;
import dev.tasuki.runs.signed.ApprovalReference;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.slack.ChannelMessage;
import dev.tasuki.sandbox.slack.FakeSlack;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs in ten channels of a Slack that enforces its tiers, by Socket Mode, and the time from a
 * click to the effect of the next step, while the messages of other runs wait for their turns.
 * {@code -Dtasuki.slack.runs} and {@code .clicks} set the sizes.
 */
@OnlyInLongSuite
@Tag(LongSuite.LOAD)
final class SlackLoadIT {
  private static final int RUNS = Integer.getInteger("tasuki.slack.runs", 300);
  private static final int CLICKS = Integer.getInteger("tasuki.slack.clicks", 100);
  private static final Duration PATIENCE = Duration.ofMinutes(20);

  @Test
  void noMessageIsLostAndTheLastStatesAreRight(@TempDir Path folder) throws Exception {
    try (Sandbox sandbox =
        Sandbox.prepare(SandboxOptions.quiet(TestingTasuki.home(), folder.resolve("sandbox")))) {
      SeenInSlack seen = new SeenInSlack(sandbox);
      FakeSlack slack = seen.slack();
      List<String> channels =
          IntStream.range(0, 10).mapToObj(i -> slack.addChannel("team-" + i)).toList();
      configure(sandbox, folder, channels);
      sandbox.startApplications();
      assertThat(Await.until(Duration.ofMinutes(1), slack.socket()::connected)).isTrue();
      Supplier<Stream<ChannelMessage>> all =
          () ->
              channels.stream()
                  .flatMap(channel -> slack.messages(channel).stream())
                  .filter(message -> !isGreeting(message));
      slack.faults().enforceTiers();

      long began = System.nanoTime();
      List<String> runs =
          IntStream.range(0, RUNS)
              .mapToObj(i -> ManualStart.execute(sandbox, "greet-" + i % 10, Map.of(), "load"))
              .toList();
      assertThat(Await.until(PATIENCE, () -> all.get().count() >= 2L * RUNS)).isTrue();
      System.out.printf("slack load: %d runs have asked after %d s%n", RUNS, seconds(began));
      List<Long> times = new ArrayList<>();
      for (int i = 0; i < CLICKS; i++) {
        times.add(click(seen, runs.get(i), channels.get(i % 10)));
        seen.watch().awaitEnd(runs.get(i));
      }
      times.sort(Comparator.naturalOrder());
      System.out.printf(
          "slack load: click to the effect of the next step, %d clicks: p50 %d ms, p95 %d ms, most %d ms%n",
          CLICKS,
          times.get(CLICKS / 2),
          times.get(Math.ceilDiv(CLICKS * 95, 100) - 1),
          times.getLast());
      runs.subList(CLICKS, RUNS).forEach(seen.watch()::abort);

      assertThat(
              Await.until(
                  PATIENCE,
                  () ->
                      all.get()
                          .allMatch(message ->
                              message.thread().isPresent()
                                  ? !message.toString().contains(ApprovalReference.APPROVE)
                                  : message.text().contains("Result:"))))
          .isTrue();
      long settled = seconds(began);
      for (int i = 0; i < RUNS; i++) {
        String run = runs.get(i);
        assertThat(slack.messages(channels.get(i % 10)))
            .filteredOn(message -> isOf(message, run) && !isGreeting(message))
            .map(ChannelMessage::text)
            .satisfiesExactly(
                i < CLICKS ? has("· done") : has("· aborted"),
                i < CLICKS ? has("approved by hanako") : has("Closed"));
      }
      assertThat(all.get()).hasSize(2 * RUNS);
      assertThat(channels.stream().flatMap(channel -> slack.messages(channel).stream()))
          .filteredOn(SlackLoadIT::isGreeting)
          .hasSize(CLICKS);
      System.out.printf(
          "slack load: all %d messages show their last state after %d s; %d of %d calls got 429%n",
          2 * RUNS,
          settled,
          slack.calls().stream().filter(call -> call.error().equals("ratelimited")).count(),
          slack.calls().size());
    }
  }

  private static Consumer<String> has(String words) {
    return text -> assertThat(text).contains(words);
  }

  private static boolean isOf(ChannelMessage message, String run) {
    return message.metadata().toString().contains(run);
  }

  private static boolean isGreeting(ChannelMessage message) {
    return message.text().equals("Approved. Nothing else was done.");
  }

  /**
   * Milliseconds from the click until the step behind the approval request has posted its greeting.
   */
  private static long click(SeenInSlack seen, String run, String channel)
      throws InterruptedException {
    List<ChannelMessage> before = seen.slack().messages(channel);
    ChannelMessage question =
        before.stream()
            .filter(message -> message.thread().isPresent() && isOf(message, run))
            .findFirst()
            .orElseThrow();
    long clicked = System.nanoTime();
    seen.as(DemoPerson.HANAKO).click(question, ApprovalReference.APPROVE);
    long version = 0;
    while (seen.slack().messages(channel).size() == before.size()) {
      assertThat(millis(clicked)).as("the step follows at all").isLessThan(PATIENCE.toMillis());
      version = seen.slack().awaitNewer(version, Duration.ofSeconds(1));
    }
    return millis(clicked);
  }

  private static long seconds(long since) {
    return millis(since) / 1_000;
  }

  private static long millis(long since) {
    return Duration.ofNanos(System.nanoTime() - since).toMillis();
  }

  private static void configure(Sandbox sandbox, Path folder, List<String> channels)
      throws IOException {
    Path runbooks = OwnRunbook.runbooksIn(folder, sandbox);
    String example = Files.readString(TestingTasuki.home().resolve("docs/examples/try-slack.yaml"));
    StringBuilder keys =
        new StringBuilder(
            "\nslack:\n  app-token: file:"
                + Files.writeString(
                    Files.createTempFile(folder, "app-token", ""),
                    sandbox.slack().fake().appToken())
                + "\n  channels:\n");
    for (int i = 0; i < channels.size(); i++) {
      Files.writeString(
          runbooks.resolve("greet-" + i + ".yaml"),
          example
              .replace("try-slack", "greet-" + i)
              .replace("with: {", "with: { channel: " + channels.get(i) + ","));
      keys.append("    - { channel: %s, runbooks: [greet-%d] }\n".formatted(channels.get(i), i));
    }
    sandbox.configure(yaml -> yaml.replace("\nslack:\n", keys));
  }
}
