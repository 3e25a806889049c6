package dev.tasuki.runs.view;

import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.parts.AskedField;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.runs.view.parts.RunProposal;
import dev.tasuki.runs.view.run.RollbackPreview;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The command that moves a run on, exactly as it is typed. */
final class NextCommand {
  private static final String COMMAND = "./tasuki ";

  private final Locale language;

  NextCommand(Locale language) {
    this.language = language;
  }

  /** Whether a server's commands can reach the run. {@code tasuki run} asks its user itself. */
  static boolean reaches(RunView view) {
    return !view.start().requester().confirmsAlone();
  }

  /** For one person who may decide {@code yours}; for anybody where that is not known. */
  List<String> of(RunView view, Optional<List<String>> yours) {
    if (view.state().ended()) {
      return afterItsEnd(view);
    }
    List<String> commands = new ArrayList<>();
    Stopped.resume(view).ifPresent(command -> commands.add("./" + command));
    for (OpenApproval request : view.open().approvals()) {
      if (yours.isEmpty() || yours.get().contains(request.gate())) {
        commands.add(approve(view, request));
      }
    }
    view.open().forms().forEach(form -> commands.add(answer(view, form)));
    for (HeldStep held : view.open().held()) {
      if (held.unknown()) {
        commands.add(
            Text.of("view.next.look", StepHeading.named(view, held.path(), language)).in(language));
      } else if (held.code().equals(RunbookError.CHANGED_MEANWHILE.id())) {
        // Only the responder knows which values are right.
        Stream.of("skip", "retry").forEach(way -> commands.add(way(view, held, way).getFirst()));
      } else if (Stopped.frozen(held) && Stopped.way(held).isEmpty()) {
        commands.add(
            Text.of(
                    "view.next.frozen",
                    StepHeading.named(view, held.path(), language),
                    COMMAND + "freezes")
                .in(language));
      } else {
        Stopped.way(held).ifPresent(way -> commands.add(way(view, held, way).getFirst()));
      }
    }
    view.open().timed().stream()
        .flatMap(timed -> timed.ways().stream())
        .forEach(
            way -> commands.add(COMMAND + way.word() + " " + shortId(view) + " --reason TEXT"));
    if (commands.isEmpty()) {
      commands.add(
          Text.of(
                  view.open().approvals().isEmpty() ? "view.next.watch" : "view.next.notyours",
                  show(view) + " --watch")
              .in(language));
    }
    return commands;
  }

  private List<String> afterItsEnd(RunView view) {
    List<String> commands =
        new ArrayList<>(
            FixOffer.shown(view, language).stream().flatMap(offer -> fix(view, offer)).toList());
    if (view.offersRerun()) {
      commands.add(COMMAND + "rerun-failed " + shortId(view));
    }
    if (view.leftOpen().isPresent()) {
      return Stream.concat(
              Stream.of(Text.of("view.next.left-open").in(language)), commands.stream())
          .toList();
    }
    return List.copyOf(commands);
  }

  private Stream<String> fix(RunView view, FixOffer offer) {
    String title = TerminalText.line(offer.label());
    if (offer.unavailable().isPresent()) {
      return Stream.concat(
          Stream.of(title),
          offer.explanation().stream().map(line -> TerminalText.line(line, 1_000)));
    }
    return Stream.of(
        Text.of("view.next.fix", StartCommandLine.ofFix(view.id(), offer), title).in(language));
  }

  /**
   * The full command that executes a completed diagnosis or dry run, for users who want to see the
   * plan or change parameters.
   */
  static Optional<String> execution(RunView view) {
    if (view.start().mode() == Mode.EXECUTE
        || view.state() != RunState.DONE
        || !view.alteredParameters().isEmpty()
        || view.results().whyUnavailable(view.runbook()).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        StartCommandLine.of(
            view.runbook(),
            view.target(),
            view.parametersForExecution(),
            view.reasonForExecution()));
  }

  /** Never cut. One that an earlier release stored may hold control characters. */
  static String start(RunProposal proposal) {
    return TerminalText.line(proposal.command(), Integer.MAX_VALUE);
  }

  static String show(RunView view) {
    return COMMAND + "show " + shortId(view);
  }

  static String approve(RunView view, OpenApproval request) {
    return COMMAND + "approve " + shortId(view) + " " + request.gate();
  }

  /** With every field that has to be given, and the checklist where there is one. */
  static String answer(RunView view, OpenForm form) {
    StringBuilder command =
        new StringBuilder(COMMAND + "answer " + shortId(view) + " " + form.path());
    form.fields().stream()
        .filter(AskedField::required)
        .forEach(field -> command.append(' ').append(field.name()).append("=VALUE"));
    return form.checklist().isEmpty() ? command.toString() : command + " --checked";
  }

  static String deny(RunView view, OpenApproval request) {
    return COMMAND + "deny " + shortId(view) + " " + request.gate() + " --reason TEXT";
  }

  /**
   * The command lines for one option of a held step, simplest first. After changes, {@code abort}
   * needs {@code --undo} or {@code --leave}; {@code done} needs proof of manual work.
   */
  static List<String> way(RunView view, HeldStep held, String way) {
    String start = COMMAND + way + " " + shortId(view) + " " + HeldItem.inCommand(view, held);
    return switch (way) {
      case "retry" ->
          held.changeable().isEmpty()
              ? List.of(start)
              : held.code().equals(RunbookError.UNDO_VALUES_UNKNOWN.id())
                  ? List.of(
                      start
                          + " --input "
                          + String.join("=VALUE --input ", held.changeable())
                          + "=VALUE")
                  : List.of(start, start + " --input NAME=VALUE");
      case "abort" ->
          view.changeCount() == 0
              ? List.of(start + " --reason TEXT")
              : RollbackPreview.choicesOfAnAbort(view).stream()
                  .map(choice -> start + " --" + choice + " --reason TEXT")
                  .toList();
      case "done" -> {
        StringBuilder done = new StringBuilder(start);
        held.needed().forEach(field -> done.append(' ').append(field).append("=VALUE"));
        yield List.of(done + (held.proof() ? " --proof REF" : "") + " --reason TEXT");
      }
      case "retry-failed" -> List.of(start);
      default -> List.of(start + " --reason TEXT");
    };
  }

  /** The hash at the end of a run's id, by which every command knows it. */
  static String shortId(RunView view) {
    return view.id().substring(view.id().lastIndexOf(':') + 1);
  }
}
