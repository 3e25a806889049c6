package dev.tasuki.runbook.definition;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The finding with which a {@code finish} ends its run. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "finding")
@JsonSubTypes({
  @JsonSubTypes.Type(value = FinishFinding.OfDiagnoses.class, name = "diagnoses"),
  @JsonSubTypes.Type(value = FinishFinding.Stated.class, name = "stated")
})
public sealed interface FinishFinding {
  /** Of its texts and of the message, and so of the paragraphs of diagnoses in the result. */
  String language();

  /**
   * The one that the run has kept from its diagnoses. The result begins with their paragraphs, and
   * the message follows.
   */
  record OfDiagnoses(String language) implements FinishFinding {}

  /**
   * One that the runbook has worked out itself. Without a message, its sentences are the result.
   */
  record Stated(
      String language,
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

    /** The harm, the cause, the evidence and the advice, in that order. */
    public Template paragraph() {
      return new Template(
          Stream.of(harm.stream(), Stream.of(cause), evidence.stream(), advice.stream())
              .flatMap(some -> some)
              .map(Template::text)
              .collect(Collectors.joining(" ")));
    }

    public List<Template> templates() {
      List<Template> all = new ArrayList<>(List.of(object, cause));
      all.addAll(evidence);
      Stream.of(harm, advice, before, after).flatMap(Optional::stream).forEach(all::add);
      return all;
    }
  }
}
