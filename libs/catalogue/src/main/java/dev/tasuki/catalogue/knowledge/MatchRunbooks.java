package dev.tasuki.catalogue.knowledge;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.TypeName;
import java.util.List;

/**
 * {@code runbook.match}: ranks runbooks, first by triggers that match the alerts, then by category
 * and keywords. It starts nothing.
 */
public final class MatchRunbooks {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("runbook.match", Input.class, Output.class)
          .summary("Ranks the runbooks that fit what is known of an incident.")
          .integration("Tasuki: the loaded runbooks")
          .manual("tasuki runbooks")
          .build();

  private MatchRunbooks() {}

  public record Input(
      @Describe(value = "Names of alerts that fire.", example = "[ KubeNodeNotReady ]")
          @Preset("[]")
          @Bounds(max = "200")
          List<String> alerts,
      @Describe(value = "Only of this category; empty for any.", example = "node")
          @Preset("")
          @Bounds(max = "63")
          String category,
      @Describe(value = "The symptoms, as they were reported.", example = "checkout fails")
          @Preset("")
          @Bounds(max = "1000")
          String text,
      @Describe(value = "At most so many.", example = "5")
          @Preset("5")
          @Bounds(min = "1", max = "20")
          long most,
      @Describe(
              value =
                  "Only runbooks whose trigger names one of the alerts, or of which the text states a whole symptom.",
              example = "true")
          @Preset("false")
          boolean strict) {
    public Input {
      alerts = List.copyOf(alerts);
    }
  }

  /** The matching runbooks, best first. */
  @TypeName("house.MatchRunbooks.Output")
  public record Output(
      @Describe(value = "The runbooks.", example = "[ { id: node-replace, title: Replace nodes } ]")
          @Bounds(max = "20")
          List<Candidate> candidates,
      @Describe(value = "Their ids.", example = "[ node-replace ]") @Bounds(max = "20")
          List<String> ids) {
    public Output {
      candidates = List.copyOf(candidates);
      ids = List.copyOf(ids);
    }
  }

  /** One runbook. */
  @TypeName("house.MatchRunbooks.Candidate")
  public record Candidate(
      @Describe(value = "Its id.", example = "node-replace") @Bounds(max = "63") String id,
      @Describe(value = "Its title.", example = "Replace nodes that stay NotReady")
          @Bounds(max = "250")
          String title,
      @Describe(value = "Why it fits.", example = "its trigger names KubeNodeNotReady")
          @Bounds(max = "250")
          String because) {}
}
