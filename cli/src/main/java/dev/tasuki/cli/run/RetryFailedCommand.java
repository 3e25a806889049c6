package dev.tasuki.cli.run;

import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.parts.HeldStep;
import java.util.List;
import picocli.CommandLine.Command;

@Command(
    name = "retry-failed",
    description = {
      "Retries all failed items of a loop, and says which of them run a change again.",
      "It leaves out an item whose outcome is unknown."
    })
public final class RetryFailedCommand extends HeldStepCommand {
  @Override
  WayOn wayOn() {
    return WayOn.RETRY_FAILED;
  }

  /** The latest failure of a loop stands for all. */
  @Override
  HeldStep held(RunPage page) {
    List<HeldStep> latest =
        page.view().open().held().stream()
            .filter(it -> it.ways().contains(WayOn.RETRY_FAILED))
            .toList();
    List<HeldStep> single =
        page.view().open().held().stream()
            .filter(it -> it.ways().contains(WayOn.SKIP_ITEM))
            .toList();
    List<HeldStep> failed = latest.isEmpty() ? single : latest;
    return step == null && failed.size() == 1 ? failed.getFirst() : super.held(page);
  }
}
