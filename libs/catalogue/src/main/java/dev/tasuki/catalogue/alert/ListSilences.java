package dev.tasuki.catalogue.alert;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;
import java.time.Instant;
import java.util.List;

/** {@code alertmanager.silences}: those that runs have made and that have not ended. */
public final class ListSilences {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("alertmanager.silences", Input.class, Output.class)
          .summary("Reads the silences that runs have made and that still last.")
          .integration("Alertmanager: GET /api/v2/silences")
          .manual("amtool silence query --created-by=tasuki")
          .build();

  private ListSilences() {}

  public record Input(
      @Describe(
              value = "Only those of these runs and of the runs inside them; left out, of all.",
              example = "[ \"node-replace:prod-a:5f0c\" ]")
          @Preset("[]")
          @Bounds(max = "100")
          List<String> runs,
      @SameAs(AlertState.Input.class) String system) {
    public Input {
      runs = List.copyOf(runs);
    }
  }

  @TypeName("alert.ListSilences.Output")
  public record Output(
      @Describe(
              value = "The first 50.",
              example = "[ { id: 8f0d2d2e, run: \"node-replace:prod-a:5f0c\" } ]")
          @Bounds(max = "50")
          List<Lasting> silences) {
    public Output {
      silences = List.copyOf(silences);
    }
  }

  /** One silence. */
  @TypeName("alert.ListSilences.Lasting")
  public record Lasting(
      @Describe(value = "Alertmanager's id of it.", example = "8f0d2d2e") @Bounds(max = "64")
          String id,
      @Describe(value = "The run that made it.", example = "node-replace:prod-a:5f0c")
          @Bounds(max = "300")
          String run,
      @Describe(value = "When it ends by itself.", example = "2026-11-22T10:30:00Z")
          Instant until) {}
}
