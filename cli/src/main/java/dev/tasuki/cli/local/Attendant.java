package dev.tasuki.cli.local;

import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Terminal;
import dev.tasuki.cli.run.OutputWatch;
import dev.tasuki.cli.run.WholePreviews;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.asked.ApprovalCard;
import dev.tasuki.runs.view.asked.PreviewCards;
import dev.tasuki.runs.view.loop.ItemState;
import dev.tasuki.values.time.LoadAwareDeadline;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Follows a run and its child runs, and gets the user's answers, until they end or have to wait.
 */
final class Attendant {
  private static final Duration ROUND = Duration.ofMillis(250);
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  private final RunFileCommand command;
  private final RunReport report;
  private final LocalServices services;
  private final RunFolder folder;
  private final ReplyOptions options;
  private final Set<String> aborted = new HashSet<>();
  private final Map<String, OutputWatch> scripts = new HashMap<>();
  private Optional<String> unusedDigits;

  /**
   * Where the command leaves the run.
   *
   * @param runs the run itself, and then its child runs
   * @param waiting empty if all of them have ended
   */
  record Stop(List<RunView> runs, List<OpenItem> waiting) {}

  Attendant(RunFileCommand command, RunReport report, LocalServices services, RunFolder folder) {
    this.command = command;
    this.report = report;
    this.services = services;
    this.folder = folder;
    this.options = command.reply;
    this.unusedDigits = options.digits();
  }

  Stop attend(String id) throws IOException, InterruptedException {
    RunFamily family = new RunFamily(services.api(), id);
    // It begins at the first failure, because the machine may have slept since the last answer.
    Optional<LoadAwareDeadline> silence = Optional.empty();
    while (true) {
      services.keepRunning(report.screen());
      try {
        List<RunPage> pages = family.pages();
        silence = Optional.empty();
        pages.forEach(this::printOutput);
        List<RunView> runs = pages.stream().map(RunPage::view).toList();
        report.display().show(runs, report.screen().clock().instant());
        Optional<Stop> stop = next(runs);
        if (stop.isPresent() && (!stop.get().waiting().isEmpty() || family.isClosed())) {
          if (stop.get().waiting().isEmpty()) {
            end(runs);
          }
          return new Stop(
              stop.get().runs().stream().map(family::unfolded).toList(), stop.get().waiting());
        }
      } catch (CliException e) {
        // A part that has crashed comes back, and so does Temporal after the machine has slept.
        if (e.code() != ExitCode.CANNOT_REACH) {
          throw e;
        }
        silence = silence.or(() -> Optional.of(LoadAwareDeadline.after(PATIENCE)));
        if (silence.get().hasPassed()) {
          throw services.silent(e);
        }
      }
      Thread.sleep(ROUND);
    }
  }

  private void printOutput(RunPage page) {
    Terminal screen = report.screen();
    OutputWatch watch =
        scripts.computeIfAbsent(
            page.view().id(), _ -> new OutputWatch(services.api(), screen, screen.language()));
    report.surface().verbatim(watch.liveLines(page).stream().map(line -> "    " + line).toList());
  }

  private Optional<Stop> next(List<RunView> runs) throws IOException {
    List<RunView> open = runs.stream().filter(run -> !run.state().ended()).toList();
    if (open.isEmpty()) {
      return Optional.of(new Stop(runs, List.of()));
    }
    // A run ends the child runs that it waits for, and the others come first afterwards.
    if (options.abort.isPresent() && !aborted.contains(open.getFirst().id())) {
      boolean undo = options.abort.get() == ReplyOptions.Abort.undo;
      report.answered(
          UserReply.abort(undo, options.reason.orElse("--abort"))
              .sendTo(services.api(), open.getFirst()));
      aborted.add(open.getFirst().id());
      return Optional.empty();
    }
    List<OpenItem> items = open.stream().flatMap(run -> OpenItem.of(run).stream()).toList();
    if (items.isEmpty() || answeredByOption(items)) {
      return Optional.empty();
    }
    if (command.terminal().interactive()) {
      return answeredByUser(items.getFirst())
          ? Optional.empty()
          : Optional.of(new Stop(runs, items));
    }
    if (open.stream().anyMatch(Attendant::isActing)) {
      return Optional.empty();
    }
    items.forEach(this::ask);
    unusedDigits.ifPresent(report::otherDigest);
    return Optional.of(new Stop(runs, items));
  }

  private boolean answeredByOption(List<OpenItem> items) throws IOException {
    Optional<OpenItem> named =
        unusedDigits.flatMap(
            digits -> items.stream().filter(it -> it.digest().startsWith(digits)).findFirst());
    if (named.isPresent()) {
      ask(named.get());
      report.answered(options.to(named.get(), command).sendTo(services.api(), named.get()));
      folder.saveAnswer(named.get().digest(), options.word());
      unusedDigits = Optional.empty();
    }
    return named.isPresent();
  }

  /**
   * After a refused answer, such as one to a request that has changed, the next round asks again.
   */
  private boolean answeredByUser(OpenItem item) {
    ask(item);
    Optional<UserReply> reply =
        new Prompts(report.screen()).ask(item, () -> report.askInDetail(item));
    try {
      reply.ifPresent(given -> report.answered(given.sendTo(services.api(), item)));
    } catch (CliException e) {
      report.screen().complain(String.valueOf(e.getMessage()));
    }
    return reply.isPresent();
  }

  /** No other command reaches this run, so a long preview is printed whole above its request. */
  private void ask(OpenItem item) {
    if (item instanceof OpenItem.Gate gate) {
      printWhole(
          gate.run(),
          ApprovalCard.of(
                  gate.run(), gate.request(), report.screen().language(), UnaryOperator.identity())
              .previews());
    }
    report.ask(item);
  }

  private void end(List<RunView> runs) {
    RunView run = runs.getFirst();
    if (PreviewCards.areResultOf(run)) {
      printWhole(run, PreviewCards.ofSteps(run, report.screen().language()));
    }
    report.display().end(runs, report.screen().clock().instant());
  }

  private void printWhole(RunView run, PreviewCards previews) {
    new WholePreviews(services.api(), report.screen(), run).printTruncated(previews);
  }

  /** The command does not stop in the middle of a step that runs beside a waiting one. */
  private static boolean isActing(RunView run) {
    return run.loops().stream().anyMatch(loop -> loop.count(ItemState.RUNNING) > 0)
        || run.steps().stream()
            .anyMatch(step -> step.state() == StepState.RUNNING && !step.action().isEmpty());
  }
}
