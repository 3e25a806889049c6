package dev.tasuki.incidents.model;

import dev.tasuki.runs.start.Mode;
import dev.tasuki.values.message.Text;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A cause that a run of an incident has found. Its texts are not escaped.
 *
 * @param object at fault; may be empty
 * @param run the last diagnosis that has found it, or else the first execution
 */
public record SuspectedCause(String object, String text, IncidentRun run) {
  private static final int MOST = 3;

  /**
   * One for each object, in the order in which they were first found; none once responders have
   * stated the cause.
   */
  public static List<SuspectedCause> of(IncidentView view, Locale language) {
    if (view.fields().containsKey("cause")) {
      return List.of();
    }
    Map<String, SuspectedCause> causes = new LinkedHashMap<>();
    for (IncidentRun run : view.runs()) {
      Optional<Text> cause = run.finding().flatMap(IncidentFinding::cause);
      if (cause.isPresent()) {
        String object = run.finding().orElseThrow().object();
        String subject = run.target() + " " + (object.isEmpty() ? cause.get().english() : object);
        // A fix only repeats what its diagnosis has found.
        if (!run.mode().equals(Mode.EXECUTE.word()) || !causes.containsKey(subject)) {
          causes.put(subject, new SuspectedCause(object, cause.get().in(language), run));
        }
      }
    }
    return causes.values().stream().limit(MOST).toList();
  }
}
