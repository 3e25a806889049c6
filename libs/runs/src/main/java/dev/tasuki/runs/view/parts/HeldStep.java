package dev.tasuki.runs.view.parts;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A step that waits for a person's order.
 *
 * @param revision how often it has been held, from 1
 * @param ways the orders that are offered, such as {@code retry}
 * @param action of an action step; otherwise empty
 * @param input of an action step: with which it ran or would run, by name
 * @param changeable names of inputs that {@code retry} may change; empty where it may change none
 * @param needed fields of its answer that {@code done} has to fill in, since later steps read them
 * @param proof whether {@code done} has to say where it can be seen
 * @param retry what a retry will do; absent if none is offered
 * @param previews what {@code skip-item} and {@code retry-failed} will do, where they are offered
 */
public record HeldStep(
    String path,
    int revision,
    @WithEnglish(value = "why", textAfter = "proof") Text whyText,
    String code,
    boolean unknown,
    @JsonFormat(with = JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL) List<WayOn> ways,
    Instant since,
    String action,
    SortedMap<String, Object> input,
    List<String> changeable,
    List<String> needed,
    boolean proof,
    Optional<RetryPreview> retry,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<WayPreview> previews) {
  /** The path at which a run that was cancelled in Temporal asks. It is that of no step. */
  public static final String CANCELLATION = "temporal-cancellation";

  public HeldStep {

    // An order that only a newer release knows cannot be offered here.
    ways = ways.stream().filter(Objects::nonNull).toList();
    input = Collections.unmodifiableSortedMap(new TreeMap<>(input));
    changeable = List.copyOf(changeable);
    needed = List.copyOf(needed);
    previews = List.copyOf(previews);
  }

  public HeldStep(
      String path,
      int revision,
      Text whyText,
      String code,
      boolean unknown,
      List<WayOn> ways,
      Instant since,
      String action,
      SortedMap<String, Object> input,
      List<String> changeable,
      List<String> needed,
      boolean proof) {
    this(
        path,
        revision,
        whyText,
        code,
        unknown,
        ways,
        since,
        action,
        input,
        changeable,
        needed,
        proof,
        Optional.empty(),
        List.of());
  }

  /** The orders that are offered, as they are typed. */
  public List<String> wayWords() {
    return ways.stream().map(WayOn::word).toList();
  }

  public String why() {
    return whyText.english();
  }
}
