package com.example.actions;

import dev.tasuki.sdk.Action;
import dev.tasuki.sdk.Context;
import dev.tasuki.sdk.Field;
import dev.tasuki.sdk.Read;

@Action(name = "flags.get", summary = "Reads a feature flag.")
public final class GetFlag implements Read<GetFlag.Input, GetFlag.Output> {
  public record Input(@Field(value = "The flag's name.", pattern = Flag.NAME) String flag) {}

  public record Output(boolean on) {}

  @Override
  public Output read(Input input, Context context) throws Exception {
    return new Output(Flag.get(input.flag(), context).on());
  }
}
