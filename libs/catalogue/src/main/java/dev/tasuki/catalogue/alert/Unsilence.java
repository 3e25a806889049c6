package dev.tasuki.catalogue.alert;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;

/**
 * {@code alertmanager.unsilence}: expires this run's silence with the given key. A missing or
 * expired silence is reported as unchanged. Other silences are never touched.
 */
public final class Unsilence {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("alertmanager.unsilence", Input.class, Output.class)
          .summary("Lifts a silence of this run.")
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.SAFE)
          .needsNoUndo("What would be silenced again is heard meanwhile.")
          .dryRun(Fidelity.FULL)
          .approvalRestsOn("system")
          .integration("Alertmanager: DELETE /api/v2/silence")
          .manual("amtool silence expire SILENCE_ID_OF_${input.key}")
          .build();

  private Unsilence() {}

  public record Input(
      @Describe(value = "The key it was made with.", example = "node-replace-prod-a")
          @Targets
          @Bounds(min = "1", max = "200")
          String key,
      @SameAs(AlertState.Input.class) String system) {}

  @TypeName("alert.Unsilence.Output")
  public record Output(
      @Describe(value = "False if there was none to lift.", example = "true") boolean changed) {}
}
