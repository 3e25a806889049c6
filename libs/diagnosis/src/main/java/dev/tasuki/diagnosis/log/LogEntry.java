package dev.tasuki.diagnosis.log;

import dev.tasuki.values.message.ShortText;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A line with those that continue it, such as a stack trace or a dump of goroutines. */
final class LogEntry {
  /** The lines of one trace are written within this time of each other. */
  private static final Duration TOGETHER = Duration.ofSeconds(2);

  private static final Pattern FRAME =
      Pattern.compile(
          "\\s*(?:at \\S.*[):0-9\\]{]|at \\S+\\(.*|\\.\\.\\. [0-9]+ (?:more|common frames omitted)|--- End of .*|File \".*\", line [0-9]+.*|from \\S+:[0-9]+:in .*|#[0-9]+ \\S.*)");
  private static final Pattern FRAMES_FOLLOW =
      Pattern.compile("(?i)(?:PHP )?stack ?(?:back)?trace:");
  private static final Pattern CAUSE = Pattern.compile("\\s*(?:[Cc]aused by:|---> |\\[cause]:) *");
  private static final Pattern EXCEPTION =
      Pattern.compile(
          "\\s*(?:Exception in thread \"[^\"]*\" |Uncaught |Unhandled exception\\. )?[\\w$.]{0,200}(?:Exception|Error)(?:\\$\\w+)?(?: [\\[(]\\w+[])])?(?::|$)");
  private static final Pattern PYTHON_EXCEPTION = Pattern.compile("[\\w.]+: .*");
  private static final Pattern GO_CRASH =
      Pattern.compile("panic: |fatal error: |goroutine [0-9]+ .*\\[");

  /** PostgreSQL's further lines of one message. They hold the data of its rows. */
  private static final Pattern STATEMENT =
      Pattern.compile("(?:DETAIL|HINT|STATEMENT|CONTEXT|QUERY|詳細|ヒント|文):  ");

  private static final String TRACEBACK = "Traceback (most recent call last)";

  /** What the lines that follow may be. */
  private enum Reading {
    HEADLINE,
    FRAMES,
    PYTHON_FRAMES,
    PYTHON_MESSAGE,
    GOROUTINES
  }

  private final LogLine written;
  private final ParsedLine head;
  private Instant last;
  private Reading reading = Reading.HEADLINE;
  private String outer = "";
  private String root = "";
  private boolean nextIsTheRoot = true;

  /** Python has announced that another traceback belongs to this one. */
  private boolean chained;

  LogEntry(LogLine written, ParsedLine head) {
    this.written = written;
    this.last = written.at();
    this.head = head;
    if (head.message().contains(TRACEBACK)) {
      reading = Reading.PYTHON_FRAMES;
    } else if (GO_CRASH.matcher(head.message()).lookingAt()) {
      reading = Reading.GOROUTINES;
    }
    if (!head.trace().isEmpty()) {
      head.trace().lines().filter(line -> !line.isBlank()).forEach(line -> read(line, false));
    }
  }

  Instant at() {
    return written.at();
  }

  /** Its first line. */
  LogLine written() {
    return written;
  }

  /** A trace makes a line worth a look, whatever its level. */
  LogLevel level() {
    if (reading == Reading.HEADLINE || head.level() == LogLevel.ERROR) {
      return head.level();
    }
    return head.level() == LogLevel.NONE ? LogLevel.ERROR : LogLevel.WARNING;
  }

  /** The root exception, or else the line. */
  String text() {
    return root.isEmpty() || head.message().contains(root) ? head.message() : root;
  }

  /** What else it says. */
  String context() {
    String text = text();
    return (head.message().equals(text) || head.message().startsWith(TRACEBACK)
            ? ""
            : ShortText.of(head.message(), LogDigest.LONGEST_PART) + " ")
        + (text.contains(outer) ? "" : outer);
  }

  /** Takes the line if it continues this entry. */
  boolean take(LogLine line, ParsedLine parsed) {
    if (line.at().isAfter(last.plus(TOGETHER)) || !continues(line.text(), parsed)) {
      return false;
    }
    last = line.at();
    return true;
  }

  static boolean continuesAStatement(String message) {
    return message.contains(":  ") && STATEMENT.matcher(message).find();
  }

  private boolean continues(String line, ParsedLine parsed) {
    if (continuesAStatement(parsed.message())) {
      return true;
    }
    boolean mayContinue =
        !parsed.headed()
            || (reading != Reading.HEADLINE && isIndented(line))
            || isOfAnException(line);
    return mayContinue && read(line, true);
  }

  /** The message of an exception may itself name a level. */
  private boolean isOfAnException(String line) {
    return CAUSE.matcher(line).lookingAt()
        || EXCEPTION.matcher(line).lookingAt()
        || (reading == Reading.PYTHON_FRAMES && PYTHON_EXCEPTION.matcher(line).matches());
  }

  /**
   * Reads a further line, and returns false if it is not part of this entry.
   *
   * @param maybeAnother false if the line is known to belong to this entry
   */
  private boolean read(String line, boolean maybeAnother) {
    if (line.startsWith(TRACEBACK)) {
      boolean own = !maybeAnother || chained || mayGetATrace();
      if (own) {
        reading = Reading.PYTHON_FRAMES;
        chained = false;
      }
      return own;
    }
    return switch (reading) {
      case GOROUTINES -> true;
      case PYTHON_FRAMES -> readPythonFrame(line);
      case PYTHON_MESSAGE -> readPythonMessage(line);
      case HEADLINE, FRAMES -> readTrace(line, maybeAnother);
    };
  }

  private boolean mayGetATrace() {
    return reading == Reading.HEADLINE
        && outer.isEmpty()
        && head.level() != LogLevel.INFO
        && head.headed();
  }

  private boolean readPythonFrame(String line) {
    if (!isIndented(line)) {
      outer = nextIsTheRoot ? root : line;
      root = nextIsTheRoot ? line : root;
      nextIsTheRoot = false;
      reading = Reading.PYTHON_MESSAGE;
    }
    return true;
  }

  /** Python prints a cause before its effect. An exception that was being handled is no cause. */
  private boolean readPythonMessage(String line) {
    if (line.startsWith("During handling of") || line.startsWith("The above exception was")) {
      chained = true;
      nextIsTheRoot = line.startsWith("During");
    }
    return true;
  }

  private boolean readTrace(String line, boolean maybeAnother) {
    Matcher cause = CAUSE.matcher(line);
    if (cause.lookingAt()) {
      root = line.substring(cause.end());
    } else if (line.startsWith("goroutine ") && head.level() != LogLevel.INFO) {
      reading = Reading.GOROUTINES;
      return true;
    } else if (EXCEPTION.matcher(line).lookingAt()) {
      if (maybeAnother && !isIndented(line) && !mayGetATrace()) {
        return false;
      }
      root = root.isEmpty() ? line.strip() : root;
      outer = outer.isEmpty() ? line.strip() : outer;
    } else if (!FRAME.matcher(line).matches() && !FRAMES_FOLLOW.matcher(line).matches()) {
      return readRemark(line);
    }
    reading = Reading.FRAMES;
    return true;
  }

  /** .NET and Erlang write the message on the line below its level. */
  private boolean readRemark(String line) {
    if (!isIndented(line) || (reading == Reading.HEADLINE && !head.headed())) {
      return false;
    }
    if (reading == Reading.HEADLINE && outer.isEmpty()) {
      outer = line.strip();
    }
    return true;
  }

  private static boolean isIndented(String line) {
    return line.startsWith(" ") || line.startsWith("\t");
  }
}
