package dev.tasuki.runs.pause;

import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;

/**
 * Something that is paused now.
 *
 * @param name as {@link dev.tasuki.runs.signed.SwitchRecord#name}
 * @param by who paused it; {@code tasuki} after a failover, or where the record of switches was
 *     lost
 * @param resumedBy who has resumed it so far; not yet enough
 */
public record Pause(
    SwitchScope scope,
    String name,
    String by,
    String reason,
    Instant since,
    List<String> resumedBy) {
  /** Who pauses a run that was cancelled in Temporal. No member can have this name. */
  public static final String BY_CANCELLATION = "temporal:cancellation";

  public static final Text CANCELLED = Text.of("cancel.in-temporal");

  public Pause {
    resumedBy = List.copyOf(resumedBy);
  }

  /** What is paused, by whom, when and why, in one line. */
  public Text inWords() {
    Text paused =
        switch (scope) {
          case RUN -> Text.of("pause.of-run", name, by, since);
          case TARGET -> Text.of("pause.of-target", name, by, since);
          case EVERYTHING -> Text.of("pause.of-everything", by, since);
        };

    return reason.isBlank() ? paused : Text.join(": ", paused, reasonText());
  }

  /** The version of the failover that has paused everything; empty for any other pause. */
  public Optional<Long> failover() {
    return scope == SwitchScope.EVERYTHING ? Failover.versionIn(name) : Optional.empty();
  }

  /** Reads the time at which a pause began, as its sentence has it. */
  public static Optional<Instant> time(String written) {
    try {
      return Optional.of(Instant.parse(written));
    } catch (DateTimeParseException noTime) {
      return Optional.empty();
    }
  }

  /** How many users have to resume it. */
  public int resumers() {
    return failover().isPresent() ? 1 : scope.resumers();
  }

  public Text reasonText() {
    for (Failover.Fencing fencing : Failover.Fencing.values()) {
      if (failover().isPresent() && reason.equals(fencing.advice().english())) {
        return fencing.advice();
      }
    }
    if (by.equals(BY_CANCELLATION)) {
      return CANCELLED;
    }
    return reason.equals(Switchboard.LOST.english()) ? Switchboard.LOST : Text.literal(reason);
  }

  /** The same, with the command that resumes it. A long reason must not push that out of a line. */
  public Text withWayOn() {
    return Text.of("pause.how-to-resume", inWords().cut(350), resume());
  }

  public String resume() {
    return switch (scope) {
      case RUN -> "tasuki resume " + name;
      case TARGET -> "tasuki resume --target " + name;
      case EVERYTHING ->
          "tasuki resume " + failover().map(it -> "--failover " + it).orElse("--all");
    };
  }
}
