package dev.tasuki.catalogue.incident;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.TypeName;
import java.time.Instant;
import java.util.Optional;

/**
 * {@code incident.open}: the incident pages responders by its severity until one acknowledges. A
 * restricted one is opened by a person, since everybody can see the run that would open it.
 */
public final class OpenIncident {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("incident.open", Input.class, Output.class)
          .summary(
              "Opens an incident, or joins the run's own incident or the open one for its target and service.")
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.SAFE)
          .needsNoUndo(
              "An incident stays until it is closed; a false alarm is closed with a reason.")
          .integration("Tasuki: its incidents")
          .manual("tasuki incident open ${input.title}")
          .build();

  private OpenIncident() {}

  public record Input(
      @Describe(value = "What is wrong, in one line.", example = "Checkout fails")
          @Bounds(min = "1", max = "200")
          String title,
      @Describe(value = "The affected service; empty if unknown.", example = "checkout")
          @Preset("")
          @Bounds(max = "100")
          String service,
      @Describe(
              value =
                  "How many users are affected. `most` and `unknown` give SEV1, `some` SEV3, `none` SEV4; with `security` at least SEV2.",
              example = "some")
          @Preset("unknown")
          @Bounds(pattern = "none|some|most|unknown")
          String impact,
      @Describe(
              value =
                  "The minimum severity, whatever the impact. The severity of a joined incident is raised, never lowered.",
              example = "SEV2")
          @Preset("SEV4")
          @Bounds(pattern = "SEV[1-4]")
          String atLeast,
      @Describe(value = "Why this severity.", example = "3 of 4 nodes are NotReady")
          @Preset("")
          @Bounds(max = "1000")
          String why,
      @Describe(
              value = "There are signs of an attacker: the CSIRT is paged too.",
              example = "false")
          @Preset("false")
          boolean security,
      @Describe(
              value = "When it was detected; by default, when the run began.",
              example = "2026-11-22T08:00:00Z")
          Optional<Instant> detected) {}

  @TypeName("incident.OpenIncident.Output")
  public record Output(
      @Describe(value = "False if the incident already existed.", example = "true") boolean changed,
      @Describe(value = "Its id.", example = "INC-2026-0142") @Bounds(max = "100") String id) {}
}
