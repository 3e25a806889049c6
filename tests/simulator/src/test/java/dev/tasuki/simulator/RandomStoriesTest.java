package dev.tasuki.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Plays fixed seeds, and in the long suite a million runs. See docs/develop/simulator.md. */
@Tag(LongSuite.SIMULATOR)
final class RandomStoriesTest {
  private static final int USUAL_PLANS = 90;
  private static final int PLANS_OF_A_BATCH = 500;
  private static final long PLANS_BETWEEN_SHARES = 1_000_000;

  private final Campaign campaign = new Campaign();

  @Test
  void theFixedSeedsKeepEveryInvariant() {
    LongStream.range(0, USUAL_PLANS).forEach(campaign::playPlan);

    assertThat(campaign.neverOccurred()).isEmpty();
  }

  @Test
  void aSeedAndItsWrittenStoryAlwaysPlayAlike(@TempDir Path folder) throws IOException {
    long seed = Long.getLong("tasuki.simulator.seed", 26);
    Play play = Campaign.play(seed);
    Story written =
        Story.read(Files.writeString(folder.resolve("story.yaml"), play.story().yaml()));

    assertThat(play.violation()).as(play::report).isEmpty();
    assertThat(play.scene().account()).hasSizeGreaterThan(1);
    assertThat(Campaign.play(seed).report()).isEqualTo(play.report());
    assertThat(Play.of(new Plan(written.files()), Choices.of(written.deviations())).report())
        .isEqualTo(play.report());
  }

  /** Each batch is a test, because each test has a time limit. */
  @OnlyInLongSuite
  @TestFactory
  Stream<DynamicTest> aMillionRunsKeepEveryInvariant() {
    String[] share = System.getProperty("tasuki.simulator.share", "1/1").split("/", 2);
    long runs =
        Math.ceilDiv(Long.getLong("tasuki.simulator.runs", 1_000_000), Long.parseLong(share[1]));
    long first = Long.parseLong(share[0]) * PLANS_BETWEEN_SHARES;
    Stream<DynamicTest> batches =
        Stream.iterate(
                first,
                plan -> campaign.runs() < runs && plan < first + runs,
                plan -> plan + PLANS_OF_A_BATCH)
            .map(plan ->
                DynamicTest.dynamicTest(
                    "from seed " + plan * Campaign.SEEDS_OF_A_PLAN,
                    () ->
                        LongStream.range(plan, plan + PLANS_OF_A_BATCH)
                            .parallel()
                            .forEach(campaign::playPlan)));
    return Stream.concat(
        batches,
        Stream.of(
            DynamicTest.dynamicTest(
                "every command has followed every fault", this::assertAllPairs)));
  }

  private void assertAllPairs() throws IOException {
    Files.write(
        Path.of("target/campaign.txt"),
        Stream.concat(Stream.of(campaign.summary()), campaign.pairCounts().stream()).toList());
    assertThat(campaign.pairsThatNeverOccurred()).isEmpty();
  }
}
