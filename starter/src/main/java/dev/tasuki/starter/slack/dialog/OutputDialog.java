package dev.tasuki.starter.slack.dialog;

import dev.tasuki.configuration.console.RunPageLinks;
import dev.tasuki.runs.view.run.StepOutput;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.run.OutputBlocks;
import dev.tasuki.starter.output.LatestOutput;
import java.util.ArrayList;
import java.util.List;

/** Shows the output of a run to the user who asks for it, and to nobody else in the channel. */
record OutputDialog(RunService service, RunPageLinks links) {
  private static final int MOST_LINES = 150;

  /** Leaves room for the first and the last line of the reply. */
  private static final int ROOM = SlackMessage.LONGEST_BLOCKS - 1_500;

  SlackReply typed(PersonRequest visit, TypedCommand typed) {
    typed.allow();
    if (typed.words().isEmpty() || typed.words().size() > 2) {
      throw Declined.usage("dialog.logs.usage");
    }
    String step = typed.words().size() > 1 ? typed.words().get(1) : "";
    LatestOutput output =
        service.output(visit.person(), typed.subject().orElseThrow(), step, visit.language());
    String run = SlackText.code(output.run().id(), 300);
    if (output.steps().isEmpty()) {
      return SlackReply.Said.of(visit.text("dialog.logs.none", run));
    }
    OutputBlocks layout =
        new OutputBlocks(output.run(), links.page(output.run()), visit.language());
    List<Block> blocks = new ArrayList<>();
    int left = output.steps().size();
    for (StepOutput one : output.steps()) {
      int share = (ROOM - SlackMessage.length(blocks)) / left--;
      blocks.addAll(layout.of(one, MOST_LINES / output.steps().size(), share));
    }
    if (output.more()) {
      blocks.add(Block.Context.of(visit.text("dialog.logs.more", layout.whole())));
    }
    return SlackReply.Said.of(List.of(visit.text("dialog.logs", run)), blocks);
  }
}
