package dev.tasuki.starter.output;

import dev.tasuki.runs.output.OutputLine;
import dev.tasuki.runs.output.ScriptLog;
import dev.tasuki.values.message.Text;
import java.text.Normalizer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Picks the lines of script logs that have a text, in any case and in half or full width.
 *
 * @param text no pattern; an empty one takes every line
 */
public record LogSearch(String text) {
  /** The media type of {@link #plainText}. */
  public static final String TYPE = "text/plain; charset=utf-8";

  private static final int AT_ONCE = 8;
  private static final int LONGEST_DOWNLOAD = 16_000_000;

  public LogSearch {
    text = folded(text).strip();
  }

  /** The logs with such a line, the last written first. They are read as the stream is. */
  public Stream<ScriptLog> in(RunOutput output) {
    return output.ids().stream()
        .gather(Gatherers.mapConcurrent(AT_ONCE, output::log))
        .flatMap(log -> in(log).stream());
  }

  /** The log with only those lines; the whole log of a host that has the text in its name. */
  public Optional<ScriptLog> in(ScriptLog log) {
    if (folded(log.place()).contains(text)) {
      return Optional.of(log);
    }
    List<OutputLine> found =
        log.lines().stream().filter(line -> folded(line.text()).contains(text)).toList();
    return found.isEmpty() ? Optional.empty() : Optional.of(log.withLines(found));
  }

  /** The oldest log first, each below a line with its step, its place and its beginning. */
  public static String plainText(Stream<ScriptLog> logs) {
    List<ScriptLog> taken = new ArrayList<>();
    Iterator<ScriptLog> rest = logs.iterator();
    for (long length = 0; length < LONGEST_DOWNLOAD && rest.hasNext(); ) {
      taken.add(rest.next());
      length += taken.getLast().lines().stream().mapToLong(line -> line.text().length() + 1).sum();
    }
    String cut = rest.hasNext() ? Text.of("script-output.download-cut").english() + "\n" : "";
    return taken.stream()
        .sorted(Comparator.comparing(ScriptLog::started).thenComparing(ScriptLog::place))
        .map(LogSearch::plainText)
        .collect(Collectors.joining("\n", cut, ""));
  }

  private static String plainText(ScriptLog log) {
    Instant began = log.started().truncatedTo(ChronoUnit.SECONDS);
    return Stream.of(
            Stream.of("==> %s %s %s <==".formatted(log.step(), log.place(), began)),
            log.markedAfter(0).stream().map(OutputLine::text),
            log.withheld().map(why -> "[" + why.text().english() + "]").stream())
        .flatMap(lines -> lines)
        .collect(Collectors.joining("\n", "", "\n"));
  }

  private static String folded(String text) {
    return Normalizer.normalize(text, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
  }
}
