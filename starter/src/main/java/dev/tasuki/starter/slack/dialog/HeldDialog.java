package dev.tasuki.starter.slack.dialog;

import dev.tasuki.protocol.api.CommandRequest;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.NowText;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.asked.HeldCard;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.run.RollbackPreview;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.InputElement;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.run.DrillMark;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.slack.run.RunMessage;
import dev.tasuki.slack.run.StepReference;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Orders about a held step, and the order to stop a run. */
record HeldDialog(RunService service) {
  private static final int MOST_CHANGES = 10;
  private static final String CHANGES = "changes";
  private static final String PROOF = "proof";
  private static final String UNDO = "undo";
  private static final String LEAVE = "leave";

  SlackReply ask(PersonRequest visit, WayOn way) {
    RunView view = view(visit);
    HeldStep held = held(visit, view);
    HeldCard.Way words = HeldCard.Way.of(view, held, way.word(), visit.language());
    HeldCard card = HeldCard.of(view, held, visit.language(), UnaryOperator.identity());
    List<Block> blocks =
        new ArrayList<>(
            List.of(
                Block.Header.of(words.label()),
                about(visit, view, SlackText.line(words.meaningWithPreview(), 1000)),
                Block.Context.of(SlackText.line(card.headline() + ": " + card.why(), 600))));
    for (String name : fields(held, way)) {
      blocks.add(
          Block.Input.of(ParameterFields.idOf(name), name, InputElement.line(""))
              .optionalIf(way == WayOn.RETRY)
              .withHint(
                  way == WayOn.RETRY
                      ? visit.text(
                          "dialog.held.input", String.valueOf(held.input().getOrDefault(name, "–")))
                      : ""));
    }
    if (way == WayOn.DONE && held.proof()) {
      blocks.add(Block.Input.of(PROOF, visit.text("dialog.held.proof"), InputElement.line("")));
    }
    if (way == WayOn.ABORT || way == WayOn.UNDO || way == WayOn.CLOSE) {
      blocks.add(Block.Section.of(changed(visit, view)));
    }
    if (way == WayOn.ABORT) {
      blocks.add(changes(visit, view, List.of()));
    }
    blocks.add(visit.reason(UserCommand.of(way), ""));
    return visit.form("dialog.held", RunButtons.way(way.word()), visit.request().value(), blocks);
  }

  SlackReply ordered(PersonRequest visit, WayOn way) {
    RunView view = view(visit);
    HeldStep held = held(visit, view);
    SlackRequest form = visit.request();
    SortedMap<String, Object> fields = new TreeMap<>();
    fields(held, way)
        .forEach(name ->
            form.values(ParameterFields.idOf(name)).forEach(value -> fields.put(name, value)));
    return visit.said(
        service.command(
            visit.person(),
            view.id(),
            new CommandRequest(
                held.path(),
                held.revision(),
                way,
                form.field(CHANGES).equals(UNDO),
                form.field("reason"),
                form.clickId(),
                fields,
                form.field(PROOF))));
  }

  SlackReply typedStop(PersonRequest visit, TypedCommand typed) {
    typed.allow("reason", UNDO, LEAVE);
    String run = typed.subject().orElseThrow(() -> Declined.usage("dialog.typed.stop"));
    List<String> said = Stream.of(UNDO, LEAVE).filter(typed::flag).toList();
    return said.size() == 1 && !typed.reason(1).isEmpty()
        ? stop(visit, run, typed.flag(UNDO), typed.reason(1))
        : stopForm(
            visit,
            service.page(visit.person(), run).view(),
            said.size() == 1 ? said : List.of(),
            typed.reason(1));
  }

  SlackReply askStop(PersonRequest visit) {
    return stopForm(
        visit, service.page(visit.person(), visit.request().value()).view(), List.of(), "");
  }

  SlackReply stopped(PersonRequest visit) {
    return stop(
        visit,
        view(visit).id(),
        visit.request().field(CHANGES).equals(UNDO),
        visit.request().field("reason"));
  }

  private SlackReply stop(PersonRequest visit, String run, boolean undo, String reason) {
    return visit.said(
        service.command(
            visit.person(),
            run,
            new CommandRequest("", 0, WayOn.ABORT, undo, reason, visit.request().clickId())));
  }

  private static SlackReply stopForm(
      PersonRequest visit, RunView view, List<String> chosen, String reason) {
    if (view.state().ended()) {
      throw outdated(visit, view);
    }
    return visit.form(
        "dialog.stop",
        RunButtons.STOP,
        Json.write(new StepReference(view.id(), view.start().firstRunId(), "", 0)),
        List.of(
            about(visit, view, changed(visit, view)),
            changes(visit, view, chosen),
            visit.reason(UserCommand.ABORT, reason)));
  }

  /** Lists the run's changes for the user who decides whether to undo them. */
  private static String changed(PersonRequest visit, RunView view) {
    return String.join("\n", RunMessage.changes(view, visit.language(), MOST_CHANGES));
  }

  private static Block changes(PersonRequest visit, RunView view, List<String> chosen) {
    List<String> choices = RollbackPreview.choicesOfAnAbort(view);
    return Block.Input.of(
        CHANGES,
        visit.text("dialog.stop.changes"),
        InputElement.among(
            "radio_buttons",
            choices.stream()
                .map(word -> InputElement.Option.of(visit.text("dialog.stop." + word), word))
                .toList(),
            chosen.stream().filter(choices::contains).toList()));
  }

  /** Which run a form is about, above a line of markup. */
  static Block about(PersonRequest visit, RunView view, String markup) {
    String run = Target.after(view.title(), view.target().withEnvironment());
    return Block.Section.of(
        DrillMark.on("*" + SlackText.line(run, 300) + "*\n" + markup, view, visit.language()));
  }

  static Declined outdated(PersonRequest visit, RunView view) {
    return new Declined(
        RunbookError.QUESTION_CLOSED, "dialog.outdated", NowText.of(view, visit.language()));
  }

  private static List<String> fields(HeldStep held, WayOn way) {
    return switch (way) {
      case RETRY -> held.changeable();
      case DONE -> held.needed();
      case SKIP, UNDO, ABORT, PASS, ACCEPT, CLOSE, SKIP_ITEM, RETRY_FAILED, EXTEND, END_NOW ->
          List.of();
    };
  }

  private RunView view(PersonRequest visit) {
    StepReference step = visit.carried(StepReference.class);
    RunView view = service.page(visit.person(), step.run()).view();
    if (!view.start().firstRunId().equals(step.firstRunId())) {
      throw outdated(visit, view);
    }
    boolean foldedAway =
        view.leftOut().isPresent() && !step.step().isEmpty() && step.held(view).isEmpty();
    return foldedAway ? service.page(visit.person(), step.run(), step.step()).view() : view;
  }

  private static HeldStep held(PersonRequest visit, RunView view) {
    return visit.carried(StepReference.class).held(view).orElseThrow(() -> outdated(visit, view));
  }
}
