package dev.tasuki.cli.run;

import dev.tasuki.protocol.api.CommandRequest;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.signed.WayOn;
import java.util.List;
import java.util.SortedMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "retry",
    description = {
      "Retries a held step, optionally with other inputs.",
      "Given the path of an open approval request, sends it again under the current policy."
    })
public final class RetryCommand extends HeldStepCommand {
  @Option(
      names = "--input",
      paramLabel = "NAME=VALUE",
      description =
          "A new value for an input. Separate list items with commas. A step under a gate"
              + " needs a new approval, which you cannot give yourself.")
  List<String> inputs = List.of();

  @Override
  WayOn wayOn() {
    return WayOn.RETRY;
  }

  @Override
  CommandRequest request(RunPage page) {
    return page.view().open().approvals().stream()
        .filter(approval -> approval.gate().equals(step))
        .filter(_ -> page.view().open().held().stream().noneMatch(held -> held.path().equals(step)))
        .findFirst()
        .map(approval -> request(approval.gate(), approval.revision(), ""))
        .orElseGet(() -> super.request(page));
  }

  @Override
  SortedMap<String, Object> fields() {
    return values(inputs);
  }
}
