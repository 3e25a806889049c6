package dev.tasuki.runs.view.run;

import dev.tasuki.runs.output.OutputLine;
import dev.tasuki.runs.output.ScriptLog;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepHeading;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one execution of a step has put out, in one language. It is masked, and not escaped.
 *
 * @param state absent for a loop item that the view leaves out
 * @param place the host, pod or Job of a script; otherwise empty
 * @param summary the effects of a change, or the step's own line, and why output is withheld
 * @param cut whether some of the log is missing from the lines
 */
public record StepOutput(
    String step,
    String title,
    Optional<StepState> state,
    String place,
    List<String> summary,
    List<String> lines,
    boolean cut) {
  private static final int LONGEST_LINE = 300;

  public StepOutput {
    summary = List.copyOf(summary);
    lines = List.copyOf(lines);
  }

  /** One for each log, and one for each ended action without a log, in the order of the steps. */
  public static List<StepOutput> of(RunView run, List<ScriptLog> logs, Locale language) {
    List<ScriptLog> rest = new ArrayList<>(logs);
    rest.sort(Comparator.comparing(ScriptLog::started));
    List<StepOutput> all = new ArrayList<>();
    for (StepView step : run.steps()) {
      List<ScriptLog> own = rest.stream().filter(log -> log.step().equals(step.path())).toList();
      rest.removeIf(log -> log.step().equals(step.path()));
      StepOutput bare =
          new StepOutput(
              step.path(),
              StepHeading.text(run, step, language),
              Optional.of(step.state()),
              "",
              summary(run, step)
                  .map(text -> text.in(language))
                  .filter(it -> !it.isEmpty())
                  .toList(),
              List.of(),
              false);
      own.forEach(log -> all.add(bare.with(log, language)));
      if (own.isEmpty() && !step.action().isEmpty() && bare.hasEnded()) {
        all.add(bare);
      }
    }
    for (ScriptLog log : rest) {
      String title = StepHeading.named(run, log.step(), language);
      all.add(
          new StepOutput(log.step(), title, Optional.empty(), "", List.of(), List.of(), false)
              .with(log, language));
    }
    return all;
  }

  private static Stream<Text> summary(RunView run, StepView step) {
    List<Text> effects =
        run.changes().stream()
            .filter(change -> change.path().equals(step.path()) && change.certain())
            .filter(_ -> !step.action().startsWith("script."))
            .flatMap(ChangeLine::preview)
            .toList();
    return effects.isEmpty()
        ? Stream.of(StepTitles.of(run).in(step.detailInWords()))
        : effects.stream();
  }

  private StepOutput with(ScriptLog log, Locale language) {
    List<OutputLine> marked = log.markedAfter(0);
    return new StepOutput(
        step,
        title,
        state,
        log.place(),
        Stream.concat(log.withheld().map(why -> why.text().in(language)).stream(), summary.stream())
            .toList(),
        marked.stream().map(OutputLine::text).toList(),
        marked.size() > log.lines().size());
  }

  /** Whether the step has succeeded or failed. A retry may still follow a failure. */
  public boolean hasEnded() {
    return state.filter(it -> it == StepState.DONE || it.bad()).isPresent();
  }

  /**
   * Keeps the beginning and, with twice its share, the end, where a script reports its failure.
   *
   * @param room for the lines, as JSON
   */
  public StepOutput within(int mostLines, int room) {
    List<String> all = lines.stream().map(line -> ShortText.of(line, LONGEST_LINE)).toList();
    List<String> kept = all;
    if (fitting(all, mostLines, room) < all.size()) {
      int head = fitting(all, mostLines / 3, room / 3);
      int tail = fitting(all.reversed(), mostLines * 2 / 3, room * 2 / 3);
      kept = new ArrayList<>(all.subList(0, head));
      kept.add(OutputLine.OMITTED);
      kept.addAll(all.subList(all.size() - tail, all.size()));
    }
    return new StepOutput(step, title, state, place, summary, kept, cut || !kept.equals(lines));
  }

  private static int fitting(List<String> lines, int most, int room) {
    int count = 0;
    int left = room;
    while (count < Math.min(most, lines.size())) {
      left -= Json.write(lines.get(count)).length();
      if (left < 0) {
        break;
      }
      count++;
    }
    return count;
  }
}
