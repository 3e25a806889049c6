package dev.tasuki.starter.slack.dialog;

import dev.tasuki.protocol.api.DelayedStart;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.Lines;
import dev.tasuki.slack.blockkit.SlackText;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists and cancels the starts that were requested for a later time. */
record DelayedDialog(RunService service) {
  /** Its value is the id of a delayed start. */
  static final String CANCEL = "tasuki.delayed-cancel";

  private static final int MOST_ROWS = 20;

  static SlackReply taken(PersonRequest visit, DelayedStart start) {
    return SlackReply.Said.of(List.of(visit.text("delayed.taken")), List.of(row(visit, start)));
  }

  SlackReply list(PersonRequest visit, TypedCommand typed) {
    typed.allow();
    if (!typed.words().isEmpty()) {
      throw Declined.usage("dialog.delayed.usage");
    }
    List<DelayedStart> all = service.delayedStarts(visit.person());
    return SlackReply.Said.of(
        List.of(
            all.isEmpty() ? visit.text("delayed.none") : "*" + visit.text("delayed.title") + "*"),
        Lines.firstBlocks(
            all.stream().map(start -> row(visit, start)).toList(), MOST_ROWS, visit.language()));
  }

  SlackReply typedCancel(PersonRequest visit, TypedCommand typed) {
    typed.allow();
    if (typed.words().size() != 2) {
      throw Declined.usage("dialog.delayed.usage");
    }
    return cancel(visit, typed.words().getLast().toLowerCase(Locale.ROOT));
  }

  SlackReply cancel(PersonRequest visit, String id) {
    return visit.said(service.cancelDelayed(visit.person(), id));
  }

  private static Block row(PersonRequest visit, DelayedStart start) {
    String facts =
        Stream.of(
                start.state().inWords().in(visit.language()),
                start.runbook(),
                start.target().isPlace() ? start.target().name() : "",
                start.mode(),
                start.requester(),
                start.messageText().in(visit.language()))
            .filter(fact -> !fact.isEmpty())
            .map(fact -> SlackText.line(fact, 300))
            .collect(Collectors.joining(" · "));
    String text = SlackText.date(start.at()) + " " + SlackText.code(start.id(), 40) + "\n" + facts;
    return switch (start.state()) {
      case WAITING ->
          Block.Row.of(text, Block.Button.of(visit.text("delayed.cancel"), CANCEL, start.id()));
      case STARTED -> HomeDialog.row(visit, start.run(), text);
      case CANCELLED, NOT_STARTED -> Block.Section.of(text);
    };
  }
}
