package com.example.actions;

import dev.tasuki.sdk.Action;
import dev.tasuki.sdk.Change;
import dev.tasuki.sdk.Context;
import dev.tasuki.sdk.Field;
import dev.tasuki.sdk.Preview;
import dev.tasuki.sdk.Probe;
import dev.tasuki.sdk.Risk;

@Action(name = "flags.restore", summary = "Restores a feature flag.", risk = Risk.DISRUPTIVE)
public final class RestoreFlag implements Change<RestoreFlag.Input, SetFlag.Output> {
  /** Tasuki takes {@code flag} from the change's input, and {@code previous} from its output. */
  public record Input(@Field(pattern = Flag.NAME, target = true) String flag, boolean previous) {
    SetFlag.Input asChange() {
      return new SetFlag.Input(flag, previous);
    }
  }

  @Override
  public Preview preview(Input input, Context context) throws Exception {
    return new SetFlag().preview(input.asChange(), context);
  }

  @Override
  public SetFlag.Output apply(Input input, Context context) throws Exception {
    return new SetFlag().apply(input.asChange(), context);
  }

  @Override
  public Probe<SetFlag.Output> probe(Input input, Context context) throws Exception {
    return new SetFlag().probe(input.asChange(), context);
  }
}
