package dev.tasuki.cli.run;

import dev.tasuki.cli.ExitCode;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.parts.HeldStep;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "done",
    description = {
      "Marks a held step as done.",
      "Use it if the change did happen, or if you made it manually."
    })
public final class DoneCommand extends HeldStepCommand {
  @Option(
      names = "--proof",
      paramLabel = "REF",
      description = "Evidence, such as a ticket or a URL. Required for a manual change.")
  String proof = "";

  @Parameters(
      index = "2..*",
      arity = "0..*",
      paramLabel = "FIELD=VALUE",
      description = "Outputs of the step that later steps need.")
  List<String> fields = List.of();

  @Override
  WayOn wayOn() {
    return WayOn.DONE;
  }

  @Override
  public ExitCode execute() {
    // No path of a step has the sign: STEP was left out.
    if (step != null && step.indexOf('=') >= 0) {
      List<String> all = new ArrayList<>(List.of(step));
      all.addAll(fields);
      fields = all;
      step = null;
    }
    return super.execute();
  }

  @Override
  SortedMap<String, Object> fields() {
    return values(fields);
  }

  @Override
  String proof(HeldStep held) {
    if (held.proof() && proof.isBlank()) {
      throw wrongUsage("cli.proof.missing", held.path());
    }
    return proof;
  }
}
