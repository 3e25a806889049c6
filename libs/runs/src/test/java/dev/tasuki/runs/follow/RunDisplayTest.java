package dev.tasuki.runs.follow;

import static dev.tasuki.runs.view.SampleRuns.NOW;
import static dev.tasuki.runs.view.SampleRuns.START;
import static dev.tasuki.runs.view.StepState.DONE;
import static dev.tasuki.runs.view.StepState.FAILED;
import static dev.tasuki.runs.view.StepState.PENDING;
import static dev.tasuki.runs.view.StepState.RUNNING;
import static dev.tasuki.runs.view.StepState.WAITING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runs.terminal.TerminalSize;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.SampleRuns;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.runs.view.loop.LeftOut;
import dev.tasuki.runs.view.loop.LoopView;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RunDisplayTest {
  private static StepView step(
      String path, int depth, String kind, String title, StepState state, Text detail) {
    Optional<Instant> started = Optional.of(START).filter(_ -> state != PENDING);
    return new StepView(path, depth, kind, title, "", state, detail, 1, started, started);
  }

  private static StepView step(String title, StepState state, Text detail) {
    return step("id-" + title, 0, "action", title, state, detail);
  }

  private static RunView run(RunState state, StepView... steps) {
    return SampleRuns.view("", state, List.of(), "now", List.of(), List.of(), List.of(steps));
  }

  /** Thirty steps, of which this one is running. */
  private static RunView at(int current) {
    return run(
        current < 30 ? RunState.RUNNING : RunState.DONE,
        IntStream.range(0, 30)
            .mapToObj(i ->
                step(
                    "<" + i + ">ノードを排出して、新しいノードが起動するまで待つ",
                    i < current ? DONE : i == current ? RUNNING : PENDING,
                    i == current ? Text.literal("残りの Pod は 3 個です") : Text.EMPTY))
            .toArray(StepView[]::new));
  }

  @ParameterizedTest
  @CsvSource({"en, 50, 120", "ja, 24, 80", "ja, 10, 41", "en, 7, 30", "en, 4, 30"})
  void aTerminalOfAnySizeShowsTheCurrentStepAndKeepsOneTree(Locale language, int rows, int width) {
    FakeTerminal terminal = FakeTerminal.of(language, rows, width);
    RunDisplay display = new RunDisplay(terminal, false);
    terminal.keep("earlier output\n");

    for (int i = 0; i < 30; i++) {
      display.showAndAsk(at(i), NOW.plusSeconds(i));
      assertThat(terminal.visible()).contains("<" + i + ">").containsOnlyOnce("2m");
      terminal.area().orElseThrow().printAbove(i == 3 ? "a remark\n" : "");
      // The user presses Enter.
      terminal.write("\n");
    }
    display.end(List.of(at(30)), NOW);

    assertThat(terminal.all()).startsWith("earlier output\na remark\n").doesNotContain("…", "残り");
    IntStream.range(0, 30).forEach(i -> assertThat(terminal.all()).containsOnlyOnce("<" + i + ">"));
  }

  @Test
  void aShortTerminalCountsTheStepsThatItHides() {
    FakeTerminal terminal = FakeTerminal.of(Locale.ENGLISH, 9, 100);
    new RunDisplay(terminal, false).showAndAsk(at(12), NOW);
    assertThat(terminal.visible())
        .containsSubsequence("… 11 steps above", "<11>", "<12>", "<13>", "… 16 steps below");
  }

  @Test
  void aRequestIsPrintedOnceAndStaysOnTheScreenAboveTheTree() {
    FakeTerminal terminal = FakeTerminal.of(Locale.ENGLISH, 24, 80);
    RunDisplay display = new RunDisplay(terminal, false);
    RunView asking = SampleRuns.asking();
    RunView tall = asking.withProgress(asking.progress().nowText(), at(12).steps());

    display.showAndAsk(at(11), NOW);
    display.showAndAsk(tall, NOW);
    display.showAndAsk(tall, NOW.plusSeconds(1));

    assertThat(terminal.visible()).containsSubsequence("Approval request", "[waiting]", "<12>");
    assertThat(terminal.all()).containsOnlyOnce("Approval request").doesNotContain("[running]");
  }

  @Test
  void afterAnInterruptionNothingIsDrawnOver() {
    FakeTerminal terminal = FakeTerminal.of(Locale.ENGLISH, 24, 80);
    RunDisplay display = new RunDisplay(terminal, false);
    display.showAndAsk(at(1), NOW);
    terminal.area().orElseThrow().freeze();
    terminal.keep("Interrupted\n");
    display.showAndAsk(at(2), NOW);
    assertThat(terminal.all()).containsOnlyOnce("[running]").endsWith("Interrupted");
  }

  @Test
  void inAPipeAStepPrintsWhenItEndsAndALongOneAlsoWhileItRuns() {
    FakeTerminal pipe = FakeTerminal.pipe();
    RunDisplay display = new RunDisplay(pipe, false);
    StepView done = step("Cordon", DONE, Text.EMPTY);
    List<RunView> views =
        List.of(
            run(RunState.RUNNING, step("Cordon", WAITING, Text.of("guards.reading"))),
            run(RunState.RUNNING, step("Cordon", WAITING, Text.of("guards.reading"))),
            run(RunState.RUNNING, step("Cordon", RUNNING, Text.EMPTY)),
            run(RunState.RUNNING, done, step("Drain", RUNNING, Text.literal("7 left"))),
            run(RunState.RUNNING, done, step("Drain", RUNNING, Text.literal("5 left"))),
            run(RunState.RUNNING, done, step("Drain", RUNNING, Text.literal("1 left"))));

    for (int i = 0; i < views.size(); i++) {
      display.showAndAsk(views.get(i), NOW.plusSeconds(10L * i));
    }
    display.end(
        List.of(run(RunState.FAILED, done, step("Drain", FAILED, Text.literal("no")))), NOW);

    assertThat(pipe.all().lines().takeWhile(line -> !line.isEmpty()))
        .containsExactly(
            "Replace an unhealthy node  [running]  2m05s",
            "  Cordon · done",
            "  Drain · running: 5 left",
            "  Drain · failed: no");
    assertThat(pipe.all()).contains("[failed]").doesNotContain("nobody", "Next");
  }

  @Test
  void inAPipeAHeldStepPrintsItsOptionsOnce() {
    FakeTerminal pipe = FakeTerminal.pipe();
    RunDisplay display = new RunDisplay(pipe, false);
    display.showAndAsk(SampleRuns.held(), NOW);
    display.showAndAsk(SampleRuns.held(), NOW.plusSeconds(60));
    assertThat(pipe.all()).containsOnlyOnce("Held at:").containsOnlyOnce("tasuki retry");
  }

  private static RunView looping() {
    return run(
        RunState.RUNNING,
        step("hosts", 0, "foreach", "Each host", RUNNING, Text.EMPTY),
        step("hosts.0", 1, "item", "hosts.0 web-1", DONE, Text.EMPTY),
        step("hosts.0/restart", 2, "action", "Restart", DONE, Text.EMPTY));
  }

  @Test
  void inAPipeAStepOfALoopNamesItsItem() {
    FakeTerminal pipe = FakeTerminal.pipe();
    new RunDisplay(pipe, false).showAndAsk(looping(), NOW);
    assertThat(pipe.all().lines().skip(1)).containsExactly("  web-1: Restart · done");
  }

  @Test
  void aLargeLoopShowsCountsInsteadOfItems() {
    for (FakeTerminal surface :
        List.of(FakeTerminal.pipe(), FakeTerminal.of(Locale.ENGLISH, 24, 80))) {
      RunDisplay display = new RunDisplay(surface, false);
      for (int done = 1; done < 100; done++) {
        Map<String, Integer> counts = Map.of("done", done, "running", 1, "waiting", 999 - done);
        LoopView loop =
            new LoopView(
                "hosts", "Each host", 1000, new TreeMap<>(counts), List.of(), List.of(), false);
        LeftOut leftOut = new LeftOut(2000, 0, 0, 0, 0, 0);
        display.showAndAsk(
            looping().withLoops(List.of(loop), Optional.of(leftOut)), NOW.plusMillis(100L * done));
      }
      assertThat(surface.all()).contains("(1,000 items)").doesNotContain("web-1");
      assertThat(surface.all().lines()).hasSizeLessThan(6);
    }
  }

  @Test
  void aTerminalMayNotTellItsSize() {
    assertThat(TerminalSize.parse("50 160\n")).contains(new TerminalSize(50, 160));
    assertThat(TerminalSize.parse("0 0\n")).isEmpty();
    assertThat(TerminalSize.parse("")).isEmpty();
  }
}
