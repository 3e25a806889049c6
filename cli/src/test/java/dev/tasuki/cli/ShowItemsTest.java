package dev.tasuki.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.view.loop.ItemState;
import dev.tasuki.runs.view.loop.LoopItem;
import dev.tasuki.runs.view.loop.LoopView;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The list of a loop's items, whose pages change while a rollout goes on. */
class ShowItemsTest {
  @AutoClose private final RecordingStarter starter = new RecordingStarter();

  /** Answers with a page that has one of two items. */
  private void answer(String name, boolean more) {
    RunPage page = ShownRun.held();
    LoopItem item = new LoopItem("each." + name, name, ItemState.RUNNING, Text.EMPTY);
    LoopView loop =
        new LoopView("each", "each", 2, new TreeMap<>(), List.of(), List.of(item), more);
    starter.answerOnce(
        200,
        new RunPage(
            page.view().withLoops(List.of(loop), Optional.empty()), page.links(), List.of()));
  }

  @Test
  void anItemThatHasMovedToAnEarlierPageIsStillListed() {
    answer("web-1", true);
    answer("web-1", false);
    answer("web-2", true);
    answer("web-1", false);

    CommandRun run = starter.run("show", "7f3a", "--items");

    assertThat(run.out).contains("web-1", "web-2");
    assertThat(run.err).isEmpty();
  }

  /** Answers for a loop with one unreachable item and 19 that are done. */
  private void answerWith(LoopItem... items) {
    RunPage page = ShownRun.held();
    TreeMap<String, Integer> counts = new TreeMap<>(Map.of("unreachable", 1, "done", 19));
    LoopView loop = new LoopView("each", "Restart", 20, counts, List.of(), List.of(items), false);
    starter.answerOnce(
        200,
        new RunPage(
            page.view().withLoops(List.of(loop), Optional.empty()), page.links(), List.of()));
  }

  @Test
  void theFailedItemsIncludeTheUnreachableOnes() {
    answerWith();
    answerWith(new LoopItem("each.7", "web-7", ItemState.UNREACHABLE, Text.EMPTY));

    CommandRun run = starter.run("show", "7f3a", "--items", "--state", "failed");

    assertThat(run.out).contains("unreachable", "web-7");
    assertThat(run.err).isEmpty();
    assertThat(starter.requests.getLast().line()).contains("state=unreachable");
  }

  @Test
  void aStateWithoutItemsIsAnsweredWithTheCounts() {
    answerWith();

    assertThat(starter.run("show", "7f3a", "--state", "skipped").out.lines())
        .containsExactly(
            "No item has the state \"skipped\".", "Restart (20 items): 1 unreachable, 19 done");
  }

  @Test
  void aListThatStaysIncompleteSaysSo() {
    for (int reading = 0; reading < 3; reading++) {
      answer("web-1", true);
      answer("web-1", false);
    }

    assertThat(starter.run("show", "7f3a", "--items").err).contains("The list lacks 1 item");
  }
}
