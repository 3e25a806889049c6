package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.cli.ShellWord;
import dev.tasuki.protocol.api.DecisionRequest;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.view.RunText;
import dev.tasuki.runs.view.parts.OpenApproval;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** An answer to a gate, bound to the approval request as it was shown. */
abstract class DecisionCommand extends OneRunCommand {
  private static final int SHOWN_DIGITS = 12;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "STEP",
      description = "Path of the gate. Optional if you can answer only one approval request.")
  @Nullable String step;

  @Option(
      names = "--digest",
      paramLabel = "PREFIX",
      description =
          "At least 8 digits of the approval request's digest. Required without a terminal.")
  @Nullable String digest;

  abstract Verdict verdict();

  abstract String reason();

  /** What was typed on the command line already; empty if nothing was. */
  String typed() {
    return "";
  }

  boolean breakGlass() {
    return false;
  }

  @Override
  public ExitCode execute() {
    String digits = digest == null ? "" : digestDigits(digest);
    Api api = api();
    RunPage page = page(api);
    OpenApproval approval = openRequest(page);
    if (output == Output.text) {
      RunText text = new RunText(terminal().runStyle(false));
      // The request's own commands would answer as another user, or at another server.
      String request =
          connectionOptions().isEmpty()
              ? text.approvalRequest(page.view(), approval)
              : text.approvalBeingAnswered(page.view(), approval);
      terminal().show(request + "\n");
    }
    boolean toType = verdict() == Verdict.APPROVE && !approval.confirm().isEmpty();
    String confirmation = toType ? typed() : "";
    if (digits.isEmpty()) {
      if (toType) {
        confirmation = type(page, approval);
      } else {
        confirm(page, approval);
      }
    }
    DecisionRequest request =
        new DecisionRequest(
            approval.gate(),
            approval.revision(),
            digits.isEmpty() ? approval.digest() : digits,
            verdict(),
            reason(),
            UUID.randomUUID().toString(),
            Optional.of(confirmation).filter(text -> !text.isEmpty()),
            breakGlass());
    return order(api, "runs/" + Api.encoded(page.view().id()) + "/decisions", request);
  }

  /**
   * Asks for a confirmation text instead of "yes", so that an irreversible change is not approved
   * out of habit.
   */
  private String type(RunPage page, OpenApproval approval) {
    if (!terminal().interactive()) {
      throw unreadable(page, approval);
    }
    return terminal().ask().apply(text("cli.confirm.type", approval.confirm())).orElse("").strip();
  }

  private void confirm(RunPage page, OpenApproval approval) {
    String verb = verdict() == Verdict.APPROVE ? "approve" : "deny";
    if (!terminal().interactive()) {
      throw unreadable(page, approval);
    }
    String typed = terminal().ask().apply(text("cli.confirm." + verb)).orElse("").strip();
    if (!typed.equalsIgnoreCase("y") && !typed.equalsIgnoreCase("yes")) {
      throw new CliException(ExitCode.NO, text("cli.confirm.no"));
    }
  }

  private CliException unreadable(RunPage page, OpenApproval approval) {
    String all = approval.digest().substring(approval.digest().indexOf(':') + 1);
    return wrongUsage(
        "cli.digest.missing",
        verdict() == Verdict.APPROVE ? "approve" : "deny",
        page.view().id(),
        approval.gate(),
        all.substring(0, Math.min(SHOWN_DIGITS, all.length()))
            + (reason().isEmpty() ? "" : " --reason " + ShellWord.of(reason()))
            + (typed().isEmpty() ? "" : " --confirm " + ShellWord.of(typed()))
            + (breakGlass() ? " --break-glass" : "")
            + connectionOptions());
  }

  private OpenApproval openRequest(RunPage page) {
    List<OpenApproval> open = page.view().open().approvals();
    if (open.isEmpty()) {
      throw new CliException(
          ExitCode.NO, text("cli.question.none", page.view().id(), page.view().state().word()));
    }
    if (step != null) {
      String wanted = step;
      return open.stream()
          .filter(approval -> approval.gate().equals(wanted))
          .findFirst()
          .orElseThrow(
              () -> new CliException(ExitCode.NO, text("cli.question.not", wanted, names(open))));
    }
    List<OpenApproval> yours =
        open.stream().filter(approval -> page.yours().contains(approval.gate())).toList();
    List<OpenApproval> candidates = yours.isEmpty() ? open : yours;
    if (candidates.size() > 1) {
      throw wrongUsage("cli.question.many", names(candidates));
    }
    return candidates.getFirst();
  }

  private static String names(List<OpenApproval> requests) {
    return String.join(", ", requests.stream().map(OpenApproval::gate).toList());
  }
}
