package dev.tasuki.catalogue.script;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.SameAs;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * {@code script.preview}: runs a script that shows what a change would do. It is allowed and bound
 * as {@link ReadScript} is, and its outputs are fixed.
 */
public final class PreviewScript {
  public static final String NAME = "script.preview";

  public static final ActionContract<Input, Preview> CONTRACT =
      ActionContract.read(NAME, Input.class, Preview.class)
          .summary("Runs a script that shows what a change would do, such as a plan or a diff.")
          .repeat(RunScript.CONTRACT.repeat())
          .timing(RunScript.CONTRACT.timing())
          .integration("a runner that lists the runbook")
          .approvalRestsOn(RunScript.CONTRACT.approvalFacts())
          .manual("Run the script on the runner ${input.runner}.")
          .build();

  /** Its other outputs are fields of {@link Preview}. */
  private static final Map<String, String> FILE_OUTPUTS =
      Map.of("file", "optional secret file", "open-file", "optional file");

  private PreviewScript() {}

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
      @SameAs(RunScript.Input.class) List<Long> exitCodes,
      @SameAs(RunScript.Input.class) Optional<String> unbound,
      @SameAs(RunScript.Input.class) Optional<ScriptFolder> folder)
      implements ScriptInput {
    public Input {
      env = Collections.unmodifiableSortedMap(new TreeMap<>(env));
      secrets = Collections.unmodifiableSortedMap(new TreeMap<>(secrets));
      files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
      exitCodes = List.copyOf(exitCodes);
    }

    @Override
    public Map<String, String> outputs() {
      return FILE_OUTPUTS;
    }

    @Override
    public Optional<String> probe() {
      return Optional.empty();
    }
  }
}
