package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.record.QuestionReference;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.process.Await;
import dev.tasuki.sandbox.slack.ChannelMessage;
import dev.tasuki.sandbox.slack.SlackStandIn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs in ten channels of a Slack that enforces its tiers, by Socket Mode, and the time from a
 * click to the effect of the next step. {@code -Dtasuki.slack.runs} and {@code .clicks} set the
 * sizes.
 */
@Timeout(2400)
@EnabledIfSystemProperty(
    named = "tasuki.kill-matrix",
    matches = "true",
    disabledReason = "takes as long as Slack's limits; mvn verify -Pkill-matrix plays it")
final class SlackLoadIT {
  private static final int RUNS = Integer.getInteger("tasuki.slack.runs", 300);
  private static final int CLICKS = Integer.getInteger("tasuki.slack.clicks", 20);
  private static final Duration PATIENCE = Duration.ofMinutes(20);

  @Test
  void noMessageIsLostAndTheLastStatesAreRight(@TempDir Path folder) throws Exception {
    try (Sandbox sandbox =
        Sandbox.prepare(SandboxOptions.quiet(SharedSandbox.home(), folder.resolve("sandbox")))) {
      SeenInSlack seen = new SeenInSlack(sandbox);
      SlackStandIn slack = seen.slack();
      List<String> channels =
          IntStream.range(0, 10).mapToObj(i -> slack.addChannel("team-" + i)).toList();
      configure(sandbox, folder, channels);
      sandbox.startApplications();
      assertThat(Await.until(Duration.ofMinutes(1), slack.socket()::connected)).isTrue();
      Supplier<Stream<ChannelMessage>> all =
          () -> channels.stream().flatMap(channel -> slack.messages(channel).stream());
      slack.faults().enforceTiers();

      long began = System.nanoTime();
      List<String> runs =
          IntStream.range(0, RUNS)
              .mapToObj(i -> ManualStart.execute(sandbox, "greet-" + i % 10, Map.of(), "load"))
              .toList();
      assertThat(Await.until(PATIENCE, () -> all.get().count() >= 2L * RUNS)).isTrue();
      System.out.printf("%d runs have asked after %d ms%n", RUNS, millis(began));
      List<Long> times = new ArrayList<>();
      for (String run : runs.subList(0, CLICKS)) {
        times.add(
            click(
                seen,
                all.get()
                    .filter(
                        message -> message.thread().isPresent() && message.toString().contains(run))
                    .findFirst()
                    .orElseThrow()));
        assertThat(
                Await.until(
                    PATIENCE,
                    () ->
                        all.get()
                            .anyMatch(
                                message ->
                                    message.text().contains("· done")
                                        && message.toString().contains(run))))
            .isTrue();
      }
      System.out.printf(
          "click to effect, ms: %s, p95 %d%n",
          times, times.stream().sorted().toList().get(Math.ceilDiv(CLICKS * 95, 100) - 1));
      runs.subList(CLICKS, RUNS).forEach(seen.watch()::abort);

      assertThat(
              Await.until(
                  PATIENCE,
                  () ->
                      all.get()
                          .allMatch(
                              message ->
                                  message.thread().isPresent()
                                      ? !message.toString().contains(QuestionReference.APPROVE)
                                      : message.text().contains("Result:"))))
          .isTrue();
      assertThat(all.get())
          .hasSize(2 * RUNS)
          .filteredOn(message -> message.text().contains("· aborted"))
          .hasSize(RUNS - CLICKS);
      System.out.printf(
          "all is right after %d ms; %d of %d calls got 429%n",
          millis(began),
          slack.calls().stream().filter(call -> call.error().equals("ratelimited")).count(),
          slack.calls().size());
    }
  }

  private static long click(SeenInSlack seen, ChannelMessage question) throws InterruptedException {
    int greetings = seen.slack().messages().size();
    long clicked = System.nanoTime();
    seen.as(DemoPerson.HANAKO).click(question, QuestionReference.APPROVE);
    long version = 0;
    while (seen.slack().messages().size() == greetings) {
      assertThat(millis(clicked)).as("the step follows at all").isLessThan(120_000);
      version = seen.slack().awaitNewer(version, Duration.ofSeconds(1));
    }
    return millis(clicked);
  }

  private static long millis(long since) {
    return Duration.ofNanos(System.nanoTime() - since).toMillis();
  }

  private static void configure(Sandbox sandbox, Path folder, List<String> channels)
      throws IOException {
    Path runbooks = Files.createDirectory(folder.resolve("runbooks"));
    String example = Files.readString(SharedSandbox.home().resolve("docs/examples/try-slack.yaml"));
    StringBuilder keys =
        new StringBuilder(
            "\nslack:\n  app-token: file:"
                + Files.writeString(
                    Files.createTempFile(folder, "app-token", ""),
                    sandbox.slack().standIn().appToken())
                + "\n  channels:\n");
    for (int i = 0; i < channels.size(); i++) {
      Files.writeString(
          runbooks.resolve("greet-" + i + ".yaml"), example.replace("try-slack", "greet-" + i));
      keys.append("    - { channel: %s, runbooks: [greet-%d] }\n".formatted(channels.get(i), i));
    }
    Files.writeString(
        sandbox.configuration(),
        Files.readString(sandbox.configuration())
            .replace("\nslack:\n", keys)
            .replace("runbooks: []", "runbooks: [" + runbooks + "]"));
  }
}
