package dev.tasuki.catalogue.script;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.SameAs;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * {@code script.read}: runs a script under a runner's reading identity, or under one with {@code
 * approved-reads}. Unlike other reads it has approval facts, so a gate around it shows it and binds
 * it.
 */
public final class ReadScript {
  public static final String NAME = "script.read";

  public static final ActionContract<Input, ScriptResult> CONTRACT =
      ActionContract.read(NAME, Input.class, ScriptResult.class)
          .summary("Runs a script that only reads.")
          .repeat(RunScript.CONTRACT.repeat())
          .timing(RunScript.CONTRACT.timing().lasting(Duration.ofMinutes(2), Duration.ofMinutes(5)))
          .integration("a runner that lists the runbook")
          .approvalRestsOn(RunScript.CONTRACT.approvalFacts())
          .manual("Run the script on the runner ${input.runner}.")
          .variants(ScriptResult.typedByOutputs())
          .build();

  private ReadScript() {}

  public record Input(
      @SameAs(RunScript.Input.class) String runner,
      @SameAs(RunScript.Input.class) Optional<String> identity,
      @SameAs(RunScript.Input.class) Optional<String> host,
      @SameAs(RunScript.Input.class) Optional<String> namespace,
      @SameAs(RunScript.Input.class) Optional<String> workload,
      @SameAs(RunScript.Input.class) Optional<String> pod,
      @SameAs(RunScript.Input.class) Optional<String> container,
      @SameAs(RunScript.Input.class) Optional<String> interpreter,
      @SameAs(RunScript.Input.class) String script,
      @SameAs(RunScript.Input.class) Map<String, String> env,
      @SameAs(RunScript.Input.class) Map<String, String> secrets,
      @SameAs(RunScript.Input.class) Map<String, String> files,
      @SameAs(RunScript.Input.class) Map<String, String> outputs,
      @SameAs(RunScript.Input.class) List<Long> exitCodes,
      @SameAs(RunScript.Input.class) Optional<String> unbound,
      @SameAs(RunScript.Input.class) Optional<ScriptFolder> folder)
      implements ScriptInput {
    public Input {
      env = Collections.unmodifiableSortedMap(new TreeMap<>(env));
      secrets = Collections.unmodifiableSortedMap(new TreeMap<>(secrets));
      files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
      outputs = Collections.unmodifiableSortedMap(new TreeMap<>(outputs));
      exitCodes = List.copyOf(exitCodes);
    }

    @Override
    public Optional<String> probe() {
      return Optional.empty();
    }
  }
}
