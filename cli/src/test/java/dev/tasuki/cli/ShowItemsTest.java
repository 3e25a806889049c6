package dev.tasuki.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.view.loop.ItemState;
import dev.tasuki.runs.view.loop.LoopItem;
import dev.tasuki.runs.view.loop.LoopView;
import dev.tasuki.values.message.Text;
import java.util.List;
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
    LoopItem item = new LoopItem("each." + name, name, ItemState.RUNNING, "", Text.EMPTY);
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

  @Test
  void aListThatStaysIncompleteSaysSo() {
    for (int reading = 0; reading < 3; reading++) {
      answer("web-1", true);
      answer("web-1", false);
    }

    assertThat(starter.run("show", "7f3a", "--items").err).contains("The list lacks 1 item");
  }
}
