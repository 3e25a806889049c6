package dev.tasuki.catalogue.script;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Constant;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.TypeName;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** {@code script.hosts}: lists a runner's hosts, for a loop. It runs nothing on them. */
public final class ListHosts {
  public static final String NAME = "script.hosts";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read(NAME, Input.class, Output.class)
          .summary("Lists the hosts of a runner.")
          .integration("a runner that lists the runbook")
          .manual("List the hosts of the runner ${input.runner}.")
          .build();

  private ListHosts() {}

  public record Input(
      @Describe(value = "A runner in the worker's tasuki.yml.", example = "app-hosts")
          @Constant
          @Bounds(max = "63", pattern = Patterns.LISTED)
          String runner,
      @Describe(
              value = "Lists only the hosts that have all these tags, in tasuki.yml or in EC2.",
              example = "{ role: web }")
          @Preset("{}")
          @Bounds(max = "20")
          Map<String, String> tags) {
    public Input {
      tags = Collections.unmodifiableSortedMap(new TreeMap<>(tags));
    }

    /** Lists every host. */
    public Input(String runner) {
      this(runner, Map.of());
    }
  }

  @TypeName("script.ListHosts.Output")
  public record Output(
      @Describe(
              value = "The values that a script's `host` can have.",
              example = "[ app-1.internal ]")
          @Bounds(max = "5000")
          List<String> hosts) {
    public Output {
      hosts = List.copyOf(hosts);
    }
  }
}
