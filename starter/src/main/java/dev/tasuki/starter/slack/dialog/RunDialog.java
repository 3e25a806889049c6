package dev.tasuki.starter.slack.dialog;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.console.RunPageLinks;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.protocol.notice.Paged;
import dev.tasuki.runs.signed.ApprovalReference;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.run.ApprovalRequestMessage;
import dev.tasuki.slack.run.DrillMark;
import dev.tasuki.slack.run.Mentions;
import dev.tasuki.slack.run.MessageContext;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.slack.run.RunMessage;
import dev.tasuki.slack.run.Wait;
import dev.tasuki.slack.run.WaitMessage;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Shows a run to one user. A typed command never decides directly: the user always sees the request
 * first.
 */
record RunDialog(
    RunService service, TasukiConfiguration configuration, InstantSource clock, HomeDialog home) {
  /**
   * The number of blocks to use, out of Slack's 100 per modal. Requests that do not fit appear once
   * the first is answered.
   */
  private static final int ROOM = 95;

  SlackReply status(PersonRequest visit, TypedCommand typed) {
    typed.allow();
    if (typed.subject().isEmpty()) {
      return home.open(visit);
    }
    RunView view = service.page(visit.person(), typed.subject().get()).view();
    return new SlackReply.Said(
        DrillMark.on(message(visit).of(view).text(), view, visit.language()),
        DrillMark.on(message(visit).blocks(view), view, visit.language()));
  }

  SlackReply show(PersonRequest visit, TypedCommand typed) {
    return typed
        .subject()
        .map(run -> window(visit, service.page(visit.person(), run).view()))
        .orElseGet(() -> home.mine(visit));
  }

  SlackReply deny(PersonRequest visit, TypedCommand typed) {
    if (typed.subject().isEmpty()) {
      return home.mine(visit);
    }
    RunView view = service.page(visit.person(), typed.subject().get()).view();
    if (view.open().approvals().size() != 1) {
      return window(visit, view);
    }
    OpenApproval approval = view.open().approvals().getFirst();
    return DecisionDialog.reasonForm(
        visit,
        reference(view, approval),
        new DecisionDialog.Asked(approval.ask(), view.start().drill()),
        typed.reason(typed.words().indexOf(approval.gate()) == 1 ? 2 : 1));
  }

  SlackReply details(PersonRequest visit) {
    return window(visit, service.page(visit.person(), visit.request().value()).view());
  }

  SlackReply typedRerun(PersonRequest visit, TypedCommand typed) {
    typed.allow();
    return typed.subject().map(run -> askRerun(visit, run)).orElseGet(() -> home.mine(visit));
  }

  SlackReply askRerun(PersonRequest visit, String run) {
    RunView view = service.page(visit.person(), run).view();
    return visit.form(
        "dialog.rerun",
        RunButtons.RERUN,
        view.id(),
        List.of(HeldDialog.about(visit, view, visit.text("view.items.rerun.about"))));
  }

  SlackReply rerun(PersonRequest visit) {
    StartAnswer started = service.rerun(visit.person(), visit.request().value());
    return told(
        visit, started.joined() ? "dialog.rerun.joined" : "dialog.rerun.started", started.id());
  }

  /** The approval request of a fix that the reader has just opened, if they may decide it. */
  SlackReply opened(PersonRequest visit, StartAnswer started) {
    Optional<RunPage> asking = service.asking(visit.person(), started.id());
    if (asking.isEmpty()) {
      return told(visit, "dialog.fix.later", started.id());
    }
    RunView view = asking.get().view();
    OpenApproval approval = view.open().approvals().getFirst();
    if (!asking.get().yours().contains(approval.gate())) {
      return told(visit, "dialog.fix.others", view.id());
    }
    List<Block> request =
        new ApprovalRequestMessage(visit.language(), around()).brief(view, approval);
    return visit.window("dialog.run", DrillMark.on(request, view, visit.language()));
  }

  private static SlackReply told(PersonRequest visit, String key, String run) {
    return SlackReply.Said.of(
        List.of(visit.text(key, SlackText.code(run, 300))),
        List.of(
            new Block.Actions(
                "started",
                List.of(Block.Button.of(visit.text("dialog.open"), RunButtons.DETAILS, run)))));
  }

  private MessageContext around() {
    return new MessageContext(
        new Mentions(configuration.people(), configuration.policy(), clock),
        RunPageLinks.of(configuration)::page,
        page -> new Paged(List.of(), page.groups()));
  }

  private SlackReply window(PersonRequest visit, RunView view) {
    MessageContext around = around();
    List<List<Block>> needs = new ArrayList<>();
    for (OpenApproval approval : view.open().approvals()) {
      List<Block> asked =
          new ArrayList<>(
              new ApprovalRequestMessage(visit.language(), around).details(view, approval));
      if (configuration.policy().breakGlass().isPresent() && approval.confirm().isEmpty()) {
        asked.add(
            Block.Row.of(
                visit.text("dialog.glass.offer"),
                Block.Button.of(
                    visit.text("dialog.glass.title"),
                    DecisionDialog.BREAK_GLASS,
                    reference(view, approval).text())));
      }
      needs.add(asked);
    }
    WaitMessage waits = new WaitMessage(visit.language(), around);
    Wait.of(view, Optional.empty()).forEach(wait -> needs.add(waits.details(view, wait)));
    List<Block> run = message(visit).details(view);
    List<Block> blocks = new ArrayList<>();
    while (!needs.isEmpty() && blocks.size() + needs.getFirst().size() + run.size() <= ROOM) {
      blocks.addAll(needs.removeFirst());
    }
    if (!needs.isEmpty()) {
      blocks.add(Block.Context.of(visit.text("dialog.more", Integer.toString(needs.size()))));
    }
    blocks.addAll(run);
    if (service.offersAgain(visit.person(), view)) {
      blocks.add(
          new Block.Actions(
              "again",
              List.of(Block.Button.of(visit.text("again.button"), RunButtons.AGAIN, view.id()))));
    }
    return visit.window("dialog.run", DrillMark.on(blocks, view, visit.language()));
  }

  private static ApprovalReference reference(RunView view, OpenApproval approval) {
    return new ApprovalReference(
        view.id(), approval.gate(), approval.revision(), approval.digest());
  }

  private RunMessage message(PersonRequest visit) {
    return new RunMessage(visit.language(), RunPageLinks.of(configuration)::page);
  }
}
