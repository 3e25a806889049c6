package dev.tasuki.catalogue.script;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Constant;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.Secret;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.Timing;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** {@code script.run}: runs a script that changes something, exactly once. */
public final class RunScript {
  public static final String NAME = "script.run";

  /** The most characters of a script or a probe. */
  public static final int LONGEST = 65_536;

  /** The input that gives a script files. */
  public static final String FILES = "files";

  /** The input that takes the result of {@code script.preview}. */
  public static final String PREVIEW = "preview";

  /** The input that waives the binding of the files that a script calls. */
  public static final String UNBOUND = "unbound";

  /** The output in which a probe states whether the change has happened. */
  public static final String HAPPENED = "happened";

  /** Approval fact: where the script runs. */
  public static final String PLACE = "place";

  /** Approval fact: whom the script runs as. */
  public static final String IDENTITY = "identity";

  /** Approval fact: what else the runner decides, such as the image. */
  public static final String DETAILS = "details";

  public static final ActionContract<Input, ScriptResult> CONTRACT =
      ActionContract.change(NAME, Input.class, ScriptResult.class)
          .summary("Runs a script that changes something, in a Job, in a pod or on a host.")
          .risk(Risk.DISRUPTIVE)
          .repeat(Repeat.ATTACH)
          .timing(
              Timing.ofChange(Duration.ofSeconds(10), Duration.ZERO)
                  .lasting(Duration.ofMinutes(2), Duration.ofMinutes(30)))
          .integration("a runner that lists the runbook")
          .approvalRestsOn(PLACE, IDENTITY, DETAILS)
          .manual("Run the script on the runner ${input.runner}.")
          .variants(ScriptResult.typedByOutputs())
          .build();

  private RunScript() {}

  public record Input(
      @Describe(value = "A runner in the worker's tasuki.yml.", example = "app-hosts")
          @Constant
          @Targets
          @Bounds(max = "63", pattern = Patterns.LISTED)
          String runner,
      @Describe(
              value = "One of the runner's identities; needed if several fit.",
              example = "deploy")
          @Constant
          @Bounds(max = "63", pattern = Patterns.LISTED)
          Optional<String> identity,
      @Describe(
              value = "The SSH host or EC2 instance; needed if the runner has several.",
              example = "app-1.internal")
          @Targets
          @Bounds(min = "1", max = "260")
          Optional<String> host,
      @Describe(value = "The namespace; needed if the runner has several.", example = "shop")
          @Targets
          @Bounds(pattern = Patterns.DNS_LABEL)
          Optional<String> namespace,
      @Describe(value = "The workload; needed if the runner has several.", example = "api")
          @Targets
          @Bounds(min = "1", max = "330")
          Optional<String> workload,
      @Describe(
              value = "A running pod of the workload, if it matters which.",
              example = "api-7c9d8-x2x4z")
          @Targets
          @Bounds(pattern = Patterns.NAME)
          Optional<String> pod,
      @Describe(value = "The container, if the pod has several.", example = "api")
          @Targets
          @Bounds(pattern = Patterns.DNS_LABEL)
          Optional<String> container,
      @Describe(
              value =
                  "The program that gets the script's file, with its arguments. The default is the `#!` line, or else `sh`, which then stops at the first failed command.",
              example = "python3")
          @Constant
          @Bounds(
              max = "250",
              pattern = "[A-Za-z0-9_./][A-Za-z0-9_./+@-]*( +[A-Za-z0-9_./+@=:,-]+)*")
          Optional<String> interpreter,
      @Describe(
              value =
                  "The script, which is never a template. `file` names a file beside the runbook instead.",
              example = "systemctl restart app")
          @Constant
          @Bounds(max = "" + LONGEST)
          String script,
      @Describe(
              value = "Environment variables. Only their values can be templates.",
              example = "{ DIR: /var/log }")
          @Preset("{}")
          @Bounds(max = "100")
          Map<String, String> env,
      @Describe(
              value = "Environment variables that hold secrets, each given by reference.",
              example = "{ PGPASSWORD: \"secret:runner/db-admin\" }")
          @Secret
          @Preset("{}")
          @Bounds(max = "20")
          Map<String, String> secrets,
      @Describe(
              value =
                  "Environment variables that hold the paths of files. Each value is a parameter or an output of type `file`.",
              example = "{ CSV: \"${params.orders}\" }")
          @Preset("{}")
          @Bounds(max = "10")
          Map<String, String> files,
      @Describe(
              value =
                  "The type of each output: `string`, `int`, `number`, `bool`, `lines`, `json`, `secret` or `file`, after `optional` if it may be absent.",
              example = "{ percent: int }")
          @Constant
          @Preset("{}")
          @Bounds(max = "100")
          Map<String, String> outputs,
      @Describe(value = "The exit codes that do not fail the step.", example = "[ 0, 3 ]")
          @Constant
          @Preset("[ 0 ]")
          @Bounds(min = "1", max = "256")
          List<Long> exitCodes,
      @Describe(
              value =
                  "A script that runs if the outcome is unknown, and exits with 0 if the change happened. It writes the output `happened=false` if it did not. `probeFile` names a file instead.",
              example = "test -e /srv/app/migrated")
          @Constant
          @Bounds(max = "" + LONGEST)
          Optional<String> probe,
      @Describe(
              value =
                  "Why the approval cannot bind the files that the script calls, as after `git pull`. Approvers see it.",
              example = "The branch is reviewed.")
          @Constant
          @Bounds(min = "1", max = "300")
          Optional<String> unbound,
      @Describe(
              value =
                  "The result of a `script.preview`. The approval request shows it, and the script gets its file as `$TASUKI_PREVIEW`.",
              example = "\"${steps.plan}\"")
          Optional<Preview> preview,
      @Describe(
              value = "The runbook's `folder`, which Tasuki fills in. `null` leaves it out.",
              example = "null")
          @Constant
          Optional<ScriptFolder> folder)
      implements ScriptInput {
    public Input {
      env = Collections.unmodifiableSortedMap(new TreeMap<>(env));
      secrets = Collections.unmodifiableSortedMap(new TreeMap<>(secrets));
      files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
      outputs = Collections.unmodifiableSortedMap(new TreeMap<>(outputs));
      exitCodes = List.copyOf(exitCodes);
    }
  }
}
