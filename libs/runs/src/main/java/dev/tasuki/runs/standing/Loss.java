package dev.tasuki.runs.standing;

import dev.tasuki.values.message.Text;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** A kind of loss that a preview can show, and that a standing approval must accept by name. */
public enum Loss {
  LOCAL_DATA("localDataLost"),
  UNMANAGED_PODS("lostForGood"),
  PRUNED_OBJECTS("pruned"),
  FIELD_OWNERSHIP("takenOver"),
  SERVING_PODS("atStake");

  private final String fact;

  Loss(String fact) {
    this.fact = fact;
  }

  /** The name of the approval fact that lists what would be lost. */
  public String fact() {
    return fact;
  }

  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public Text inWords() {
    return switch (this) {
      case LOCAL_DATA -> Text.of("standing.loss.local-data");
      case UNMANAGED_PODS -> Text.of("standing.loss.unmanaged-pods");
      case PRUNED_OBJECTS -> Text.of("standing.loss.pruned-objects");
      case FIELD_OWNERSHIP -> Text.of("standing.loss.field-ownership");
      case SERVING_PODS -> Text.of("standing.loss.serving-pods");
    };
  }

  boolean isIn(Map<String, Object> facts) {
    Object lost = facts.get(fact);
    return lost != null && !Set.of("", "[]", "{}", "0", "false").contains(ValueBound.written(lost));
  }
}
