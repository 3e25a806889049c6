package dev.tasuki.starter.slack.dialog;

import dev.tasuki.protocol.api.CommandRequest;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.TimedChange;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.InputElement;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.slack.run.StepReference;
import dev.tasuki.values.type.DurationText;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The forms that extend a timed change, or end it early. */
record TimedDialog(RunService service) {
  SlackReply ask(PersonRequest visit, WayOn way) {
    StepReference clicked = visit.carried(StepReference.class);
    RunView view = service.page(visit.person(), clicked.run()).view();
    TimedChange timed = clicked.timed(view).orElseThrow(() -> HeldDialog.outdated(visit, view));
    List<Block> blocks = new ArrayList<>();
    blocks.add(Block.Header.of(visit.text("asked.button.way." + way.word())));
    blocks.add(
        HeldDialog.about(
            visit, view, SlackText.said(timed.meaning(way).in(visit.language()), 600)));
    if (way == WayOn.EXTEND) {
      blocks.add(
          Block.Input.of(
              TimedChange.BY,
              visit.text("asked.extend.by"),
              InputElement.line(DurationText.write(timed.usualExtension()))));
    }
    blocks.add(visit.reason(UserCommand.of(way), ""));
    return visit.form("dialog.timed", RunButtons.way(way.word()), visit.request().value(), blocks);
  }

  SlackReply ordered(PersonRequest visit, WayOn way) {
    StepReference clicked = visit.carried(StepReference.class);
    RunView view = service.page(visit.person(), clicked.run()).view();
    TimedChange timed = clicked.timed(view).orElseThrow(() -> HeldDialog.outdated(visit, view));
    SlackRequest form = visit.request();
    SortedMap<String, Object> fields = new TreeMap<>();
    if (way == WayOn.EXTEND) {
      fields.put(TimedChange.BY, form.field(TimedChange.BY).strip());
    }
    return visit.said(
        service.command(
            visit.person(),
            view.id(),
            new CommandRequest(
                timed.path(),
                timed.revision(),
                way,
                false,
                form.field("reason"),
                form.clickId(),
                fields,
                "")));
  }
}
