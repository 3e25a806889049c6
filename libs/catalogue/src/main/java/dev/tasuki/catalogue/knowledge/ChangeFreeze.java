package dev.tasuki.catalogue.knowledge;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.TypeName;
import java.time.Instant;

/** {@code change.freeze}: the freezes, of tasuki.yml or declared, that cover the target now. */
public final class ChangeFreeze {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("change.freeze", Input.class, Output.class)
          .summary("Says whether changes to the target are frozen.")
          .integration("Tasuki: its configuration")
          .manual("tasuki check --config tasuki.yml")
          .build();

  private ChangeFreeze() {}

  public record Input(
      @Describe(value = "A configured cluster or account; left out, the run's.", example = "prod-a")
          @Preset("")
          @Bounds(max = "253")
          String target) {}

  @TypeName("house.ChangeFreeze.Output")
  public record Output(
      @Describe(value = "Changes are frozen.", example = "false") boolean frozen,
      @Describe(value = "Name of the freeze; empty for none.", example = "year end")
          @Bounds(max = "253")
          String name,
      @Describe(value = "Why; empty for none.", example = "closing of the books")
          @Bounds(max = "512")
          String reason,
      @Describe(
              value = "When it ends; the epoch if there is none, or it holds until it is lifted.",
              example = "2027-01-04T00:00:00Z")
          Instant until) {}
}
