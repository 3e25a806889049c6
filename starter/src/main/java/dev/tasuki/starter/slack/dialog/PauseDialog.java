package dev.tasuki.starter.slack.dialog;

import com.google.common.primitives.Longs;
import dev.tasuki.protocol.api.SwitchRequest;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.view.NowText;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.Stopped;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.run.RunButtons;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Pauses and resumes a run, a target or everything. Its forms carry the command as it is typed. */
record PauseDialog(RunService service) {
  private static final String PAUSE = UserCommand.PAUSE.words();

  SlackReply typed(PersonRequest visit, TypedCommand typed) {
    if (typed.verb().equals(PAUSE)) {
      typed.allow("reason", "target", "all");
    } else {
      typed.allow("reason", "target", "all", "failover", "since");
    }
    SwitchRequest request = request(visit, typed, typed.reason(1));
    return typed.verb().equals(PAUSE) && request.reason().isEmpty()
        ? pauseForm(visit, typed.text())
        : visit.said(service.turn(visit.person(), request));
  }

  SlackReply askPause(PersonRequest visit) {
    return pauseForm(visit, PAUSE + " " + visit.request().value());
  }

  /** What holds the run may be a pause of its target, or of everything: the person sees which. */
  SlackReply askResume(PersonRequest visit) {
    RunView view = service.page(visit.person(), visit.request().value()).view();
    String command =
        Stopped.resume(view)
            .map(line -> line.substring("tasuki ".length()))
            .filter(line -> line.startsWith("resume"))
            .map(line -> line + Stopped.since(view).map(at -> " --since " + at).orElse(""))
            .orElseThrow(() -> HeldDialog.outdated(visit, view));
    return visit.form(
        "dialog.resume",
        RunButtons.RESUME,
        command,
        List.of(
            HeldDialog.about(visit, view, SlackText.said(NowText.of(view, visit.language()), 600)),
            scope(visit, command),
            visit.reason(UserCommand.RESUME, "")));
  }

  SlackReply sent(PersonRequest visit) {
    return visit.said(
        service.turn(
            visit.person(),
            request(
                visit,
                TypedCommand.parse(visit.request().value()),
                visit.request().field("reason"))));
  }

  private static SlackReply pauseForm(PersonRequest visit, String command) {
    return visit.form(
        "dialog.pause",
        RunButtons.PAUSE,
        command,
        List.of(scope(visit, command), visit.reason(UserCommand.PAUSE, "")));
  }

  private static Block scope(PersonRequest visit, String command) {
    SwitchRequest request = request(visit, TypedCommand.parse(command), "");
    String what =
        request
            .run()
            .map(run -> visit.text("dialog.scope.run", SlackText.code(run, 300)))
            .or(() ->
                request
                    .target()
                    .map(target -> visit.text("dialog.scope.target", SlackText.code(target, 300))))
            .orElse(visit.text("dialog.scope.all"));
    if (request.failover().isPresent()) {
      return Block.Section.of(visit.text("dialog.resume.failover"));
    }
    return Block.Section.of(visit.text("dialog." + request.action() + ".about", what));
  }

  private static boolean wide(TypedCommand typed) {
    return typed.flag("all")
        || typed.option("target").isPresent()
        || typed.option("failover").isPresent();
  }

  private static SwitchRequest request(PersonRequest visit, TypedCommand typed, String reason) {
    // A run beside a target must not be taken for a reason: far more would be resumed.
    if (wide(typed) == typed.subject().isPresent()) {
      throw Declined.usage("dialog.typed.pause", typed.verb());
    }
    return new SwitchRequest(
        typed.verb(),
        typed.subject(),
        typed.option("target").map(name -> name.toLowerCase(Locale.ROOT)),
        typed.flag("all"),
        reason,
        visit.request().clickId(),
        typed
            .option("failover")
            .map(version ->
                Optional.ofNullable(Longs.tryParse(version))
                    .orElseThrow(() -> Declined.usage("dialog.typed.pause", typed.verb()))),
        typed
            .option("since")
            .map(at ->
                Pause.time(at)
                    .orElseThrow(() -> Declined.usage("dialog.typed.pause", typed.verb()))));
  }
}
