package dev.tasuki.runs.view.parts;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** One step that a gate covers, as approvers see it: what it does, to what, how it is undone. */
public record CoveredStep(
    String path,
    String action,
    @JsonFormat(with = JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL) Risk risk,
    SortedMap<String, Object> input,
    SortedMap<String, Object> facts,
    @WithEnglish(value = "effects", textAfter = "fidelity") List<Text> effectTexts,
    @WithEnglish(value = "undo", textAfter = "effectTexts") Text undoText,
    @JsonFormat(with = JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL) Fidelity fidelity) {
  public CoveredStep {
    // A risk of a newer release may be anything, so it counts as the highest.
    risk = Objects.requireNonNullElse(risk, Risk.IRREVERSIBLE);
    fidelity = Objects.requireNonNullElse(fidelity, Fidelity.NONE);
    input = Collections.unmodifiableSortedMap(new TreeMap<>(input));
    facts = Collections.unmodifiableSortedMap(new TreeMap<>(facts));
    effectTexts = List.copyOf(effectTexts);
  }
}
