package dev.tasuki.runs.view.loop;

import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/**
 * The progress of a loop in one language, for every front end. Nothing is escaped.
 *
 * @param counts such as "980 done, 10 failed, 10 unreachable"
 * @param rows one for each group, failures first
 */
public record LoopCard(LoopView loop, String title, String counts, List<Row> rows) {

  /**
   * Items with one state and the same output or failure.
   *
   * @param path of the first of them; empty in the row that counts the remaining ones
   */
  public record Row(ItemState state, String label, String names, String detail, String path) {
    public String plain() {
      return label + ": " + names + (detail.isEmpty() ? "" : " — " + detail);
    }
  }

  public static List<LoopCard> of(RunView run, Locale language, UnaryOperator<String> times) {
    return run.loops().stream().map(loop -> of(run, loop, language, times)).toList();
  }

  private static LoopCard of(
      RunView run, LoopView loop, Locale language, UnaryOperator<String> times) {
    List<String> counts = new ArrayList<>();
    List<Row> rows = new ArrayList<>();
    for (ItemState state : ItemState.values()) {
      int left = loop.count(state);
      if (left > 0 || isCountedAsZero(loop, state)) {
        counts.add(count(run, state, left, language));
      }
      for (ItemGroup group : loop.groups()) {
        if (group.state() == state) {
          left -= group.count();
          rows.add(
              new Row(
                  state,
                  count(run, state, group.count(), language),
                  names(group).in(language),
                  group.detailText().in(language, times),
                  group.path()));
        }
      }
      if (left > 0 && left < loop.count(state)) {
        rows.add(
            new Row(
                state,
                count(run, state, left, language),
                Text.of("view.items.others").in(language),
                "",
                ""));
      }
    }
    String title =
        loop.title().equals(loop.path())
            ? Text.of("view.items.untitled", loop.total(), loop.path()).in(language)
            : Text.of("view.items.title", loop.total(), loop.title()).in(language);
    return new LoopCard(
        loop, title, String.join(Text.of("asked.comma").in(language), counts), rows);
  }

  /**
   * Skipped and unreachable items count as failures elsewhere, so "0 failed" is not said beside
   * them.
   */
  private static boolean isCountedAsZero(LoopView loop, ItemState state) {
    return state == ItemState.DONE || (state == ItemState.FAILED && loop.failures() == 0);
  }

  /** The step of a loop, which says how many of its items are done unless all are. */
  public static StepView withProgress(RunView run, StepView step) {
    if (step.detailText().argumentOf("loop.item-count", 0).isEmpty()) {
      return step;
    }
    return run.loops().stream()
        .filter(it -> it.path().equals(step.path()) && it.count(ItemState.DONE) < it.total())
        .findFirst()
        .map(it -> Text.of("view.items.done-of", it.count(ItemState.DONE), it.total()))
        .map(step::withDetail)
        .orElse(step);
  }

  /** Such as "web-1, web-2, web-3 and 997 more". */
  public static Text names(ItemGroup group) {
    String named = String.join(", ", group.names());
    int more = group.count() - group.names().size();
    return more == 0 ? Text.literal(named) : Text.of("view.items.names", named, more);
  }

  /** The state of an item in words. */
  public static String state(RunView run, ItemState state, Locale language) {
    boolean never = state == ItemState.WAITING && run.state().ended();
    return Text.of(never ? "view.items.not-run" : "view.items.state." + state.word()).in(language);
  }

  private static String count(RunView run, ItemState state, int count, Locale language) {
    return Text.of("view.items.count", count, state(run, state, language)).in(language);
  }

  public String headline() {
    return title + ": " + counts;
  }
}
