package com.example.actions;

import dev.tasuki.sdk.Action;
import dev.tasuki.sdk.Change;
import dev.tasuki.sdk.Context;
import dev.tasuki.sdk.Field;
import dev.tasuki.sdk.Preview;
import dev.tasuki.sdk.Probe;
import dev.tasuki.sdk.Risk;

@Action(
    name = "flags.set",
    summary = "Turns a feature flag on or off.",
    risk = Risk.DISRUPTIVE,
    undo = RestoreFlag.class)
public final class SetFlag implements Change<SetFlag.Input, SetFlag.Output> {
  public record Input(@Field(pattern = Flag.NAME, target = true) String flag, boolean on) {}

  public record Output(boolean previous) {}

  @Override
  public Preview preview(Input input, Context context) throws Exception {
    Flag flag = Flag.get(input.flag(), context);
    return Preview.of("Turns " + input.flag() + (input.on() ? " on." : " off."))
        .fact("on", flag.on())
        .fact("version", flag.version());
  }

  @Override
  public Output apply(Input input, Context context) throws Exception {
    Output output = output(context);
    if (output.previous() == input.on()) {
      return context.unchanged(output);
    }
    // The token marks this change, so that the probe can recognise it.
    Flag.put(input.flag(), input.on(), context.token(), context);
    return output;
  }

  @Override
  public Probe<Output> probe(Input input, Context context) throws Exception {
    Flag flag = Flag.get(input.flag(), context);
    if (flag.comment().equals(context.token())) {
      return Probe.happened(output(context));
    }
    if (flag.version() == context.before().get("version").asLong()) {
      return Probe.didNotHappen();
    }
    return Probe.cannotTell("Somebody else has changed " + input.flag() + ". Check its history.");
  }

  private static Output output(Context context) {
    return new Output(context.before().get("on").asBoolean());
  }
}
