package dev.tasuki.runbook.definition;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The finding with which a {@code finish} ends its run. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "finding")
@JsonSubTypes({
  @JsonSubTypes.Type(value = FinishFinding.OfDiagnoses.class, name = "diagnoses"),
  @JsonSubTypes.Type(value = FinishFinding.Stated.class, name = "stated")
})
public sealed interface FinishFinding {
  /**
   * The one that the run has kept from its diagnoses. The result begins with their paragraphs, and
   * the message follows.
   *
   * @param language of the message, and so of those paragraphs
   */
  record OfDiagnoses(String language) implements FinishFinding {}

  /** One that the runbook has worked out itself. The message says the same as a paragraph. */
  record Stated(
      Template object,
      Optional<Template> harm,
      Template cause,
      List<Template> evidence,
      Optional<Template> advice,
      Optional<Template> before,
      Optional<Template> after)
      implements FinishFinding {
    public Stated {
      evidence = List.copyOf(evidence);
    }

    public List<Template> templates() {
      List<Template> all = new ArrayList<>(List.of(object, cause));
      all.addAll(evidence);
      Stream.of(harm, advice, before, after).flatMap(Optional::stream).forEach(all::add);
      return all;
    }
  }
}
