package dev.tasuki.runs.follow;

import dev.tasuki.runs.terminal.LiveArea;
import dev.tasuki.runs.terminal.TerminalSize;
import dev.tasuki.runs.view.RunText;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.OpenApproval;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Shows a run and its child runs while they go: as one tree that is drawn over where that is
 * possible, and otherwise as a log. Requests are printed whole and stay, and the result comes last.
 */
public final class RunDisplay {
  private static final int FEWEST_ROWS = 3;

  /** Where a run is shown. */
  public interface Surface {
    RunText.Style style();

    /** Empty in a pipe and on a dumb terminal. */
    Optional<LiveArea> area();

    /** Erases the area, prints whole lines that stay, and returns the rows that they take. */
    int keep(String lines);
  }

  private final Surface surface;
  private final RunText.Style style;
  private final boolean samples;
  private final Map<String, StepLog> logs = new HashMap<>();

  /** The rows that each open request has taken. */
  private final Map<List<Object>, Integer> asked = new HashMap<>();

  /**
   * A display of nothing yet.
   *
   * @param samples whether the views have a loop item that the user has named
   */
  public RunDisplay(Surface surface, boolean samples) {
    this.surface = surface;
    this.style = surface.style();
    this.samples = samples;
  }

  /**
   * Shows the steps, for a caller that asks the user itself.
   *
   * @param runs a run, and then its child runs
   */
  public void show(List<RunView> runs, Instant now) {
    log(runs, now);
    draw(runs, now);
  }

  /** Also prints each approval request, form and held step once, with its commands. */
  public void showAndAsk(RunView run, Instant now) {
    showAndAsk(run, now, request -> new RunText(surface.style()).approvalRequest(run, request));
  }

  /** The same, with another text for approval requests. */
  public void showAndAsk(RunView run, Instant now, Function<OpenApproval, String> approval) {
    log(List.of(run), now);
    Map<List<Object>, Supplier<String>> open = new LinkedHashMap<>();
    for (var request : run.open().approvals()) {
      open.put(List.of("gate", request.gate(), request.revision()), () -> approval.apply(request));
    }
    for (var form : run.open().forms()) {
      open.put(
          List.of("form", form.path(), form.revision()),
          () -> new RunText(surface.style()).form(run, form));
    }
    for (var held : run.open().held()) {
      open.put(
          List.of("held", held.path(), held.revision()),
          () -> new RunText(surface.style()).held(run, held));
    }
    asked.keySet().retainAll(open.keySet());
    open.forEach(
        (key, text) -> asked.computeIfAbsent(key, _ -> surface.keep("\n" + text.get() + "\n")));
    draw(List.of(run), now);
  }

  /** Replaces the tree with the whole one, or ends the log, and prints the result. */
  public void end(List<RunView> runs, Instant now) {
    RunText text = new RunText(surface.style());
    boolean isLogged = !logs.isEmpty();
    if (isLogged) {
      log(runs, now);
    } else {
      surface.keep(text.tree(runs.getFirst(), now));
      for (RunView child : runs.subList(1, runs.size())) {
        surface.keep(text.title(child, now, Integer.MAX_VALUE) + "\n" + text.tree(child, now));
      }
    }
    surface.keep(text.result(runs.getFirst()));
  }

  private void log(List<RunView> runs, Instant now) {
    if (surface.area().isPresent()) {
      return;
    }
    List<String> lines = new ArrayList<>();
    if (logs.isEmpty()) {
      lines.add(new RunText(style).title(runs.getFirst(), now, Integer.MAX_VALUE));
    }
    for (RunView run : runs) {
      String prefix = run.id().equals(runs.getFirst().id()) ? "" : "[" + run.runbook() + "] ";
      lines.addAll(
          logs.computeIfAbsent(run.id(), _ -> new StepLog(style, samples, prefix)).news(run, now));
    }
    if (!lines.isEmpty()) {
      surface.keep(String.join("\n", lines) + "\n");
    }
  }

  /** The tree shrinks while a request is open, so that it does not push that off the screen. */
  private void draw(List<RunView> runs, Instant now) {
    if (surface.area().isEmpty()) {
      return;
    }
    LiveArea area = surface.area().get();
    TerminalSize room = area.room();
    int free = room.rows() - asked.values().stream().mapToInt(Integer::intValue).sum();
    int rows = Math.min(room.rows(), Math.max(FEWEST_ROWS, free));
    area.draw(new LiveTree(style, samples).rows(runs, now, new TerminalSize(rows, room.columns())));
  }
}
