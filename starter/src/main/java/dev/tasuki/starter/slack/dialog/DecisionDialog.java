package dev.tasuki.starter.slack.dialog;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.protocol.api.DecisionRequest;
import dev.tasuki.protocol.api.ReviewRequest;
import dev.tasuki.runs.signed.ApprovalReference;
import dev.tasuki.runs.signed.BrokenGate;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.ReviewRecord;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.view.ReviewView;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.InputElement;
import dev.tasuki.slack.blockkit.Lines;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.run.ApprovalRequestMessage;
import dev.tasuki.slack.run.DrillMark;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Answers to an approval request, each with the revision and the digest that the person saw. */
record DecisionDialog(RunService service) {
  static final String BREAK_GLASS = "tasuki.break-glass";

  static final String REVIEW = "tasuki.review";

  private static final int MOST_GATES = 20;
  private static final String FIELD = "text";

  /** The part of an approval request that its modal repeats. */
  record Asked(String ask, boolean drill) {
    /** From the message or window of the button, so that the window opens without a worker too. */
    static Asked above(SlackRequest click) {
      String ask = "";
      boolean drill = false;
      for (JsonNode block : click.blocksAbove()) {
        String id = block.path("block_id").asText();
        if (id.startsWith(ApprovalRequestMessage.TITLE)) {
          ask = block.at("/text/text").asText();
        }
        drill |= id.equals(DrillMark.BLOCK);
      }
      return new Asked(ask, drill);
    }
  }

  SlackReply approve(PersonRequest visit) {
    return approve(visit, "");
  }

  private SlackReply approve(PersonRequest visit, String typed) {
    if (visit.person().equals(visit.listed()) || !needsListed(visit)) {
      return decide(visit, visit.person(), Verdict.APPROVE, "", typed);
    }
    try {
      return decide(visit, visit.listed(), Verdict.APPROVE, "", typed);
    } catch (RunbookException e) {
      if (e.error() != RunbookError.NOT_APPROVER && e.error() != RunbookError.NOT_ALLOWED) {
        throw e;
      }
      return new SlackReply.Refused(
          Declined.markup(e, visit.language()) + "\n" + visit.text("dialog.listed-only"));
    }
  }

  SlackReply askName(PersonRequest visit) {
    return ask(visit, "dialog.typed", InputElement.line("").with("max_length", 255));
  }

  SlackReply named(PersonRequest visit) {
    return given(visit, "dialog.typed", name -> approve(visit, TypedCommand.narrow(name)));
  }

  SlackReply askReason(PersonRequest visit) {
    return reasonForm(visit, approvalRequest(visit), Asked.above(visit.request()), "");
  }

  static SlackReply reasonForm(
      PersonRequest visit, ApprovalReference request, Asked asked, String reason) {
    return visit.form(
        "dialog.deny",
        ApprovalReference.DENY,
        request.text(),
        blocks(visit, "dialog.deny", request, asked, InputElement.reason(reason)));
  }

  SlackReply denied(PersonRequest visit) {
    return given(
        visit, "dialog.deny", reason -> decide(visit, visit.person(), Verdict.DENY, reason, ""));
  }

  SlackReply askBreakGlass(PersonRequest visit) {
    return ask(visit, "dialog.glass", InputElement.reason(""));
  }

  SlackReply breakGlass(PersonRequest visit) {
    return given(
        visit,
        "dialog.glass",
        reason -> decide(visit, visit.listed(), Verdict.APPROVE, reason, ""));
  }

  /**
   * Shows what was changed without approval. Only the window records a review, once that is read.
   */
  SlackReply askReview(PersonRequest visit, TypedCommand typed) {
    typed.allow();
    ReviewView view =
        service.toReview(
            visit.person(),
            typed.subject().orElseThrow(() -> Declined.usage("dialog.typed.review")));
    List<String> lines =
        new ArrayList<>(
            List.of(visit.text("dialog.review.about", SlackText.code(view.run(), 300))));
    lines.addAll(
        Lines.first(
            view.gates().stream().map(gate -> reviewLine(visit, gate)).toList(),
            MOST_GATES,
            visit.language()));
    if (view.review().isPresent()) {
      ReviewRecord done = view.review().get();
      lines.add(
          visit.text(
              "dialog.review.done",
              SlackText.line(done.person().name(), 100),
              SlackText.line(done.note(), 600)));
      return visit.window("dialog.review", Lines.sections(lines));
    }
    List<Block> blocks = new ArrayList<>(Lines.sections(lines));
    blocks.add(
        Block.Input.of(
            FIELD, visit.text("dialog.review.label"), InputElement.reason(typed.reason(1))));
    return visit.form("dialog.review", REVIEW, view.run(), blocks);
  }

  private static String reviewLine(PersonRequest visit, BrokenGate gate) {
    return visit.text(
        "dialog.review.gate",
        SlackText.line(gate.ask(), 600),
        SlackText.line(gate.person(), 100),
        SlackText.date(gate.at()),
        SlackText.line(gate.reason(), 600));
  }

  /** A user group of Slack does not count for a review, as it does not for break-glass. */
  SlackReply reviewed(PersonRequest visit) {
    SlackRequest form = visit.request();
    return given(
        visit,
        "dialog.review",
        note ->
            visit.said(
                service.review(
                    visit.listed(), form.value(), new ReviewRequest(note, form.clickId()))));
  }

  /**
   * Many users can edit a Slack user group, so membership counts only if the approval request is
   * known to be low-risk.
   */
  private boolean needsListed(PersonRequest visit) {
    ApprovalReference clicked = approvalRequest(visit);
    try {
      return service.page(visit.person(), clicked.workflowId()).view().open().approvals().stream()
          .filter(
              open -> open.gate().equals(clicked.gate()) && open.digest().equals(clicked.digest()))
          .allMatch(open -> open.risk().atLeast(Risk.DANGEROUS));
    } catch (RunbookException e) {
      if (e.error() != RunbookError.NOT_ALLOWED) {
        throw e;
      }
      return true;
    }
  }

  /** The click id is the same for every click of this person on this button: one decision. */
  private SlackReply decide(
      PersonRequest visit, Person as, Verdict verdict, String reason, String typed) {
    SlackRequest click = visit.request();
    ApprovalReference request = approvalRequest(visit);
    boolean alone = click.name().equals(BREAK_GLASS);
    String id =
        SlackRequest.idOf(
            List.of(
                click.teams().getLast(),
                click.user(),
                click.message(),
                request.workflowId(),
                request.gate(),
                request.revision(),
                request.digest(),
                verdict,
                alone ? BREAK_GLASS : typed));
    return visit.said(
        service.decide(
            as,
            request.workflowId(),
            new DecisionRequest(
                request.gate(),
                request.revision(),
                request.digest(),
                verdict,
                reason,
                id,
                Optional.of(typed).filter(name -> !name.isEmpty()),
                alone)));
  }

  private static SlackReply ask(PersonRequest visit, String name, InputElement element) {
    return visit.form(
        name,
        visit.request().name(),
        approvalRequest(visit).text(),
        blocks(visit, name, approvalRequest(visit), Asked.above(visit.request()), element));
  }

  private static List<Block> blocks(
      PersonRequest visit,
      String name,
      ApprovalReference request,
      Asked asked,
      InputElement element) {
    return List.of(
        Block.Section.of(
            (asked.drill() ? DrillMark.line(visit.language()) + "\n" : "")
                + visit.text(name + ".about", SlackText.code(request.workflowId(), 300))
                + "\n"
                + SlackText.line(asked.ask(), 600)),
        Block.Input.of(FIELD, visit.text(name + ".label"), element));
  }

  private static SlackReply given(
      PersonRequest visit, String name, Function<String, SlackReply> then) {
    String text = visit.request().field(FIELD);
    return text.isEmpty() ? visit.mistake(FIELD, name + ".empty") : then.apply(text);
  }

  private static ApprovalReference approvalRequest(PersonRequest visit) {
    return ApprovalReference.parse(visit.request().value())
        .orElseThrow(() -> Declined.usage("dialog.not-ours"));
  }
}
