package dev.tasuki.protocol.activity;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a step would do, seen before anything is changed.
 *
 * @param facts the approval facts that the contract names: target identities (UID, instance id) and
 *     whatever would make a person decide otherwise; never resource versions, times, or what the
 *     run itself changed
 * @param effectTexts lines for users, at most 20, such as {@code evicts 7 pods, 2 of them of
 *     shop/api}
 * @param fidelity how much was proved
 * @param bound where the step would go, and the files that it would call
 */
public record Look(
    SortedMap<String, Object> facts,
    @WithEnglish("effects") List<Text> effectTexts,
    Fidelity fidelity,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<BoundPart> bound) {
  public Look {
    facts = Collections.unmodifiableSortedMap(new TreeMap<>(facts));
    bound = List.copyOf(bound);
    effectTexts = List.copyOf(effectTexts);
  }

  /** With effects that are shown as they are, in every language. */
  public Look(SortedMap<String, Object> facts, List<String> effects, Fidelity fidelity) {
    this(facts, effects.stream().map(Text::literal).toList(), fidelity, List.of());
  }

  /** With effects for every language. */
  public static Look of(SortedMap<String, Object> facts, List<Text> effects, Fidelity fidelity) {
    return new Look(facts, effects, fidelity, List.of());
  }

  public Look binding(List<BoundPart> parts) {
    return new Look(facts, effectTexts, fidelity, parts);
  }

  public List<String> effects() {
    return Text.inEnglish(effectTexts);
  }
}
