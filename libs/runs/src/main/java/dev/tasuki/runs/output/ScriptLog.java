package dev.tasuki.runs.output;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The beginning and the end of what one execution of a script has printed.
 *
 * @param step the path of the step
 * @param place the host, pod or Job
 * @param ended whether the script's end was seen, so that no more lines will come
 * @param withheld why some output is not shown
 * @param stdoutBytes how much of standard output the lines account for
 * @param stderrBytes the same for standard error
 */
public record ScriptLog(
    String id,
    String step,
    String place,
    Instant started,
    boolean ended,
    Optional<Withheld> withheld,
    long stdoutBytes,
    long stderrBytes,
    List<OutputLine> lines) {

  /** The cases in which the worker does not know every value that it would have to mask. */
  public enum Withheld {
    @JsonProperty("secret-output")
    SECRET_OUTPUT,
    @JsonProperty("secret-changed")
    SECRET_CHANGED;

    public Text text() {
      return switch (this) {
        case SECRET_OUTPUT -> Text.of("script-output.withheld.secret-output");
        case SECRET_CHANGED -> Text.of("script-output.withheld.secret-changed");
      };
    }
  }

  public ScriptLog {
    step = OutputLine.printable(step);
    place = OutputLine.printable(place);
    lines = List.copyOf(lines);
  }

  /** The number of the last line, or 0. */
  public long lastNumber() {
    return lines.isEmpty() ? 0 : lines.getLast().number();
  }

  /** The same log with only the lines after this number. */
  public ScriptLog after(long number) {
    return withLines(lines.stream().filter(line -> line.number() > number).toList());
  }

  public ScriptLog withLines(List<OutputLine> some) {
    return new ScriptLog(id, step, place, started, ended, withheld, stdoutBytes, stderrBytes, some);
  }

  /** The lines after this number, with a mark wherever some are missing. */
  public List<OutputLine> markedAfter(long number) {
    List<OutputLine> shown = new ArrayList<>();
    long next = number + 1;
    for (OutputLine line : after(number).lines()) {
      if (line.number() > next) {
        shown.add(new OutputLine(next, OutputChannel.STDOUT, OutputLine.OMITTED));
      }
      shown.add(line);
      next = line.number() + 1;
    }
    return shown;
  }
}
