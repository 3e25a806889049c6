package dev.tasuki.cli.local;

import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.cli.Terminal;
import dev.tasuki.cli.run.PlanText;
import dev.tasuki.cli.run.WatchScreen;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.runs.follow.RunDisplay;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.terminal.LiveArea;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.LocalTimes;
import dev.tasuki.runs.view.RunText;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.AskedField;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What {@code tasuki run} prints, apart from the progress of steps.
 *
 * @param surface for the user
 * @param display shows the steps there
 * @param result for the JSON result
 */
record RunReport(WatchScreen surface, RunDisplay display, Terminal result, Output output) {

  RunReport(WatchScreen surface, Terminal result, Output output) {
    this(surface, new RunDisplay(surface, false), result, output);
  }

  Terminal screen() {
    return surface.terminal();
  }

  /**
   * The result of {@code --output json}.
   *
   * @param folder of the run; absent if it has been removed
   */
  record Result(
      RunView run, List<RunView> children, List<Waiting> waiting, Optional<String> folder) {}

  /**
   * An {@link OpenItem}.
   *
   * @param options each of which answers it, if it is added to the command
   */
  record Waiting(String run, String step, String digest, List<String> options) {}

  /** Ends the notice of {@link #onInterruption}. */
  interface Notice extends AutoCloseable {
    @Override
    void close();
  }

  void plan(SavedRun run, PlanAnswer plan, List<SavedRun> beside, List<String> slackActions) {
    screen()
        .show(new PlanText(screen().language(), screen().color()).withoutApprovers(plan) + "\n");
    target(run);
    line(
        run.invocation().executes() ? "local.alone" : "local.changes-nothing",
        run.invocation().mode().word());
    if (!slackActions.isEmpty()) {
      line("local.no-slack", String.join(", ", slackActions));
    }
    for (SavedRun other : beside) {
      line("local.beside", other.runbook());
      command(other);
    }
    screen().print("\n");
  }

  void continuing(SavedRun run, boolean edited) {
    line("local.continuing", run.runbook(), time(run.started()));
    target(run);
    if (edited) {
      line("local.edited", TerminalText.line(run.invocation().typedFile()));
    }
    if (run.environment().isEmpty()) {
      line("local.differs.unknown");
    }
    line("local.alone");
    screen().print("\n");
  }

  void differences(SavedRun run, List<Text> differences) {
    line("local.differs", run.runbook(), time(run.started()));
    differences.forEach(one -> screen().show("  " + one.in(screen().language()) + "\n"));
  }

  void startsAnew(FinishedRun earlier) {
    finished("local.ended.anew", earlier);
    screen().print("\n");
  }

  void alreadyEnded(FinishedRun run) {
    finished("local.ended.already", run);
    if (output == Output.json) {
      result.out().print(run.result());
      result.out().flush();
    }
  }

  private void finished(String key, FinishedRun run) {
    line(key, text("view.run." + run.state().word()), time(run.ended()));
    screen().print(text("local.ended.record", run.folder().resolve(RunFolder.RECORD)) + "\n");
  }

  private String time(Instant instant) {
    return LocalTimes.in(instant.truncatedTo(ChronoUnit.SECONDS).toString(), screen().zone());
  }

  void ask(OpenItem item) {
    ask(item, new RunText(surface.style()));
  }

  void askInDetail(OpenItem item) {
    ask(item, new RunText(screen().runStyle(true)));
  }

  private void ask(OpenItem item, RunText text) {
    screen()
        .show(
            "\n"
                + switch (item) {
                  case OpenItem.Gate gate -> text.approvalRequest(gate.run(), gate.request());
                  case OpenItem.Form form -> text.form(form.run(), form.form());
                  case OpenItem.Held held -> text.held(held.run(), held.step());
                }
                + "\n");
  }

  void answered(Answer answer) {
    screen().show(TerminalText.line(answer.messageText().in(screen().language())) + "\n");
  }

  void otherDigest(String digits) {
    line("local.other-digest", digits);
  }

  /** Until it is closed, Ctrl-C says how to go on. */
  Notice onInterruption(SavedRun run) {
    Thread hook =
        new Thread(
            () -> {
              surface.area().ifPresent(LiveArea::freeze);
              if (run.invocation().executes()) {
                screen().print("\n");
                line("local.interrupted");
                command(run);
              }
            },
            "tasuki-interrupted");
    Runtime.getRuntime().addShutdownHook(hook);
    return () -> Runtime.getRuntime().removeShutdownHook(hook);
  }

  /** Says how the run has ended or what it waits for, and records an end in its folder. */
  ExitCode stopped(RunFolder folder, SavedRun saved, Attendant.Stop stop) throws IOException {
    RunView run = stop.runs().getFirst();
    boolean kept = saved.invocation().executes() || !stop.waiting().isEmpty();
    String json =
        Json.write(
            new Result(
                run,
                stop.runs().subList(1, stop.runs().size()),
                stop.waiting().stream()
                    .map(it -> new Waiting(it.run().id(), it.path(), it.digest(), options(it)))
                    .toList(),
                Optional.of(folder.path().toString()).filter(_ -> kept)));
    if (stop.waiting().isEmpty()) {
      screen().print("\n");
      ended(folder, saved, stop, json);
    } else {
      waiting(saved, stop.waiting());
    }
    if (output == Output.json) {
      result.out().println(json);
      result.out().flush();
    }
    if (!stop.waiting().isEmpty()) {
      return ExitCode.WAITING;
    }
    return run.state().good() ? ExitCode.DONE : ExitCode.NO;
  }

  private void ended(RunFolder folder, SavedRun saved, Attendant.Stop stop, String json)
      throws IOException {
    if (!saved.invocation().executes()) {
      folder.discard();
      line("local.to-execute");
      return;
    }
    RunText whole =
        new RunText(
            new RunText.Style(
                screen().language(), false, screen().zone(), Integer.MAX_VALUE, true));
    String record =
        stop.runs().stream()
            .map(run -> whole.render(run, screen().clock().instant()))
            .collect(Collectors.joining("\n"));
    folder.end(record, json + "\n");
    screen().print(text("local.record", folder.resolve(RunFolder.RECORD)) + "\n");
  }

  private void waiting(SavedRun run, List<OpenItem> items) {
    line("local.waits");
    command(run);
    line("local.waits.options");
    Stream.concat(
            items.stream().flatMap(item -> options(item).stream()),
            Stream.of("--abort undo", "--abort leave"))
        .forEach(option -> screen().print("  " + option + "\n"));
  }

  private static List<String> options(OpenItem item) {
    String answer = "--answer " + item.digits() + "=";
    return switch (item) {
      case OpenItem.Gate gate -> {
        String confirm = gate.request().confirm();
        yield List.of(
            "--approve " + item.digits() + (confirm.isEmpty() ? "" : " --confirm " + confirm),
            answer + OpenItem.DENY + " --reason TEXT");
      }
      case OpenItem.Form form ->
          List.of(
              answer
                  + OpenItem.DONE
                  + settings(
                      form.form().fields().stream()
                          .filter(AskedField::required)
                          .map(AskedField::name)
                          .toList()));
      case OpenItem.Held held ->
          item.words().stream().map(word -> answer + word + details(held.step(), word)).toList();
    };
  }

  private static String details(HeldStep step, String word) {
    if (word.equals(WayOn.RETRY.word())) {
      return step.code().equals(RunbookError.UNDO_VALUES_UNKNOWN.id())
          ? settings(step.changeable())
          : "";
    }
    if (word.equals(WayOn.RETRY_FAILED.word())) {
      return "";
    }
    String done = settings(step.needed()) + (step.proof() ? " --proof REF" : "");
    return (word.equals(OpenItem.DONE) ? done : "") + " --reason TEXT";
  }

  private static String settings(List<String> names) {
    return names.stream().map(name -> " --set " + name + "=VALUE").collect(Collectors.joining());
  }

  private void target(SavedRun run) {
    PinnedTarget target = run.target();
    target
        .cluster()
        .ifPresent(it ->
            line(
                "local.on.cluster",
                TerminalText.line(it.context()),
                TerminalText.line(it.server())));
    target
        .account()
        .ifPresent(it -> line("local.on.account", it.id(), TerminalText.line(it.region())));
    Optional.ofNullable(target.awsVariables().get(UserAws.PROFILE))
        .ifPresent(profile -> line("local.on.profile", TerminalText.line(profile)));
    run.settings().ifPresent(file -> line("local.on.settings", TerminalText.line(file)));
  }

  /** Never wrapped, so that it can be copied. */
  private void command(SavedRun run) {
    screen().print("  " + run.invocation().commandLine(Path.of("").toAbsolutePath()) + "\n");
  }

  private void line(String key, Object... arguments) {
    screen().show(text(key, arguments) + "\n");
  }

  private String text(String key, Object... arguments) {
    return Text.of(key, arguments).in(screen().language());
  }
}
