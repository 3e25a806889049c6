package dev.tasuki.incidents.drill;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The progress of a drill, visible only to its organisers.
 *
 * @param played how many injects have happened
 * @param incident empty before the first alert
 * @param faults ids of the runs that injected faults or restore them
 * @param ending absent while the drill runs
 * @param leftTexts what could not be restored, one line each
 * @param over whether everything that can be restored has been
 */
public record DrillProgress(
    String id,
    String scenario,
    String objective,
    String target,
    String organiser,
    Instant started,
    Instant until,
    int played,
    int injects,
    String incident,
    List<String> faults,
    Optional<Ending> ending,
    Optional<DrillScore> score,
    @WithEnglish("left") List<Text> leftTexts,
    boolean over) {
  public DrillProgress {
    faults = List.copyOf(faults);
    leftTexts = List.copyOf(leftTexts);
  }

  /** Why a drill ended. */
  public enum Why {
    RESOLVED,
    TIME_UP,
    ABORTED,
    REAL_INCIDENT,
    INJECT_FAILED;

    @JsonValue
    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether responders had their whole chance, so that the score can be compared. */
    public boolean playedOut() {
      return this == RESOLVED || this == TIME_UP;
    }
  }

  /** The detail says who aborted it, or what failed; otherwise it is empty. */
  public record Ending(Why why, @WithEnglish("detail") Text detailText) {}
}
