package dev.tasuki.starter.slack.dialog;

import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.protocol.api.LockSummary;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.protocol.policy.Quorum;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.Stopped;
import dev.tasuki.runs.view.parts.RunLock;
import dev.tasuki.runs.view.run.RunStatus;
import dev.tasuki.runs.view.run.StepTitles;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.Lines;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.starter.lock.RunLocks;
import dev.tasuki.starter.slack.dialog.ListPage.Kind;
import dev.tasuki.starter.slack.dialog.RunService.OpenRun;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Lists: what waits for the reader, the runs of the reader's team, all open runs, locks. */
record HomeDialog(RunService service, TargetLookup targets, BrokenNow broken) {
  private static final int MOST_NEEDS = 3;
  private static final int AT_ONCE = 10;

  /** Whether a run waits for the reader, as far as that is known without asking a worker. */
  private enum Prospect {
    LIKELY,
    UNKNOWN,
    NO
  }

  private record Candidate(String run, boolean ours, Prospect prospect) {}

  SlackReply home(PersonRequest visit) {
    List<OpenRun> open = service.open(visit.person());
    Supplier<List<Block>> top = broken.begin(visit, open);
    List<Block> waiting = list(visit, ListPage.first(Kind.WAITING), () -> open);
    List<Block> blocks = new ArrayList<>(List.of(SearchDialog.field(visit, "")));
    blocks.addAll(top.get());
    blocks.addAll(waiting);
    blocks.addAll(list(visit, ListPage.first(Kind.TEAM), () -> open));
    blocks.add(Block.Context.of(visit.text("dialog.home.help")));
    return visit.form("dialog.home", SearchDialog.FORM, "", blocks);
  }

  SlackReply mine(PersonRequest visit) {
    List<OpenRun> open = service.open(visit.person());
    List<Block> blocks = new ArrayList<>(list(visit, ListPage.first(Kind.WAITING), () -> open));
    blocks.addAll(list(visit, ListPage.first(Kind.STARTED), () -> open));
    return visit.window("dialog.home", blocks);
  }

  SlackReply open(PersonRequest visit) {
    List<OpenRun> open = service.open(visit.person());
    return new SlackReply.Said(
        visit.text("dialog.status.open", Integer.toString(open.size())),
        list(visit, ListPage.first(Kind.OPEN), () -> open));
  }

  SlackReply locks(PersonRequest visit, TypedCommand typed) {
    if (!typed.words().isEmpty()) {
      throw StatusDialog.usage(typed);
    }
    return locks(visit, ListPage.first(Kind.LOCKS));
  }

  /** A later page of any list, in a window of its own. */
  SlackReply next(PersonRequest visit) {
    return visit.window(
        "dialog.home",
        list(visit, visit.carried(ListPage.class), () -> service.open(visit.person())));
  }

  private List<Block> list(PersonRequest visit, ListPage page, Supplier<List<OpenRun>> open) {
    String reader = visit.person().name();
    return switch (page.list()) {
      case WAITING -> waiting(visit, page, open.get());
      case TEAM -> listed(visit, page, "dialog.home.team", open.get(), ofTeam(visit.person()));
      case STARTED ->
          listed(
              visit,
              page,
              "dialog.home.started",
              open.get(),
              run -> run.accountable().equals(reader));
      case OPEN -> listed(visit, page, "dialog.status.open", open.get(), _ -> true);
      case LOCKS -> locks(visit, page).blocks();
    };
  }

  private SlackReply.Said locks(PersonRequest visit, ListPage page) {
    List<Block> rows = new ArrayList<>();
    RunLocks.Page found = service.locks(visit.person(), page.number(), ListPage.ROWS);
    for (LockSummary lock : found.locks()) {
      String key = SlackText.code(RunLock.shown(lock.key()), 200);
      String queue = Integer.toString(lock.queue().size());
      rows.add(
          lock.holder()
              .map(holder ->
                  row(
                      visit,
                      holder.run(),
                      visit.text(
                          "dialog.locks.held",
                          key,
                          SlackText.code(holder.run(), 200),
                          SlackText.date(holder.since()),
                          queue)))
              .orElseGet(() -> Block.Section.of(visit.text("dialog.locks.settles", key, queue))));
    }
    String heading =
        visit.text("dialog.locks", Integer.toString(page.before() + rows.size() + found.more()));
    return new SlackReply.Said(heading, part(visit, page, heading, rows, found.more()));
  }

  private Predicate<RunSummary> ofTeam(Person person) {
    Set<String> owned =
        service.runbooks().stream()
            .map(CheckedRunbook::definition)
            .filter(runbook -> person.groups().contains(runbook.owner()))
            .map(RunbookDefinition::id)
            .collect(Collectors.toSet());
    return run ->
        run.accountable().equals(person.name())
            || owned.contains(run.runbook())
            || targets
                .find(run.target())
                .filter(target -> person.groups().contains(target.owner()))
                .isPresent();
  }

  /** Only the runs of one page are asked what they need. */
  private List<Block> waiting(PersonRequest visit, ListPage page, List<OpenRun> open) {
    Predicate<RunSummary> ours = ofTeam(visit.person());
    List<Candidate> candidates =
        open.stream()
            .map(run -> candidate(visit.person(), run, ours.test(run.summary())))
            .filter(run -> run.prospect() != Prospect.NO)
            .sorted(Comparator.comparing(Candidate::prospect).thenComparing(run -> !run.ours()))
            .toList();
    List<Candidate> asked = page.of(candidates);
    List<List<Block>> answered =
        asked.stream()
            .gather(Gatherers.mapConcurrent(AT_ONCE, run -> needs(visit, run.run(), run.ours())))
            .takeWhile(Optional::isPresent)
            .flatMap(Optional::stream)
            .toList();
    List<Block> rows = answered.stream().flatMap(List::stream).toList();
    long all = rows.size() + likely(candidates) - likely(asked.subList(0, answered.size()));
    List<Candidate> later = page.after(candidates);
    List<Block> blocks =
        part(
            visit,
            page,
            visit.text("dialog.home.waiting", Long.toString(all)),
            rows,
            likely(later));
    if (answered.size() < asked.size()) {
      String unasked = Integer.toString(asked.size() - answered.size());
      blocks.add(Block.Context.of(visit.text("dialog.home.unasked", unasked)));
    }
    if (likely(later) == 0 && !later.isEmpty()) {
      blocks.add(page.next(visit, visit.text("dialog.home.later", Integer.toString(later.size()))));
    }
    return blocks;
  }

  private static long likely(List<Candidate> runs) {
    return runs.stream().filter(run -> run.prospect() == Prospect.LIKELY).count();
  }

  private static Candidate candidate(Person reader, OpenRun run, boolean ours) {
    RunSummary summary = run.summary();
    boolean held = summary.state().equals(RunState.HELD.word());
    boolean asked = Quorum.inAny(reader, run.asked());
    Prospect prospect;
    // Nobody approves a run of their own, but they may fill in its forms.
    if ((held && ours) || (asked && !summary.requester().equals(reader.name()))) {
      prospect = Prospect.LIKELY;
    } else if (asked || run.asked().isEmpty() || run.asked().contains(IncidentView.COMMANDER)) {
      // One branch of a run may ask while another works.
      prospect = Prospect.UNKNOWN;
    } else {
      prospect = Prospect.NO;
    }
    return new Candidate(summary.id(), ours, prospect);
  }

  /** Absent where no worker answers, so that the other runs need not be asked. */
  private Optional<List<Block>> needs(PersonRequest visit, String run, boolean ours) {
    RunPage page;
    try {
      page = service.page(visit.person(), run);
    } catch (RunbookException e) {
      return e.error() == RunbookError.NO_WORKER
          ? Optional.empty()
          : Optional.of(List.of(row(visit, run, Declined.markup(e, visit.language()))));
    }
    RunView view = page.view();
    List<String> needs = new ArrayList<>();
    view.open().approvals().stream()
        .filter(request -> page.yours().contains(request.gate()))
        .forEach(request ->
            needs.add(
                visit.text(
                    "dialog.home.question",
                    SlackText.line(request.ask(), 200),
                    SlackText.date(request.expires()))));
    view.open().forms().stream()
        .filter(form -> Quorum.inAny(visit.person(), form.who()))
        .forEach(form ->
            needs.add(
                visit.text("dialog.home.form", SlackText.line(form.promptText().english(), 200))));
    view.open().held().stream()
        .filter(held -> ours && !Stopped.frozen(held))
        .forEach(held ->
            needs.add(
                visit.text(
                    "dialog.home.held",
                    SlackText.line(
                        StepTitles.of(view).in(held.whyText()).in(visit.language()), 200))));
    String title =
        "*" + SlackText.line(Target.after(view.title(), view.target().name()), 200) + "*\n";
    String lines = String.join("\n", Lines.first(needs, MOST_NEEDS, visit.language()));
    return Optional.of(needs.isEmpty() ? List.of() : List.of(row(visit, view.id(), title + lines)));
  }

  private List<Block> listed(
      PersonRequest visit,
      ListPage page,
      String heading,
      List<OpenRun> open,
      Predicate<RunSummary> wanted) {
    List<RunSummary> all = open.stream().map(OpenRun::summary).filter(wanted).toList();
    List<RunSummary> runs = page.of(all);
    Set<String> ids = runs.stream().map(RunSummary::runbook).collect(Collectors.toSet());
    Map<String, String> titles =
        service.runbooks().stream()
            .filter(runbook -> ids.contains(runbook.definition().id()))
            .map(runbook -> runbook.definition(visit.language().getLanguage()))
            .collect(Collectors.toMap(RunbookDefinition::id, RunbookDefinition::title));
    return part(
        visit,
        page,
        visit.text(heading, Integer.toString(all.size())),
        runs.stream()
            .map(run ->
                row(
                    visit,
                    run.id(),
                    "*"
                        + SlackText.line(titles.getOrDefault(run.runbook(), run.runbook()), 200)
                        + "*\n"
                        + SlackText.code(run.id(), 200)
                        + "\n"
                        + String.join(
                            " · ",
                            state(visit, run),
                            SlackText.line(run.accountable(), 100),
                            SlackText.date(run.started()))))
            .toList(),
        page.after(all).size());
  }

  /** What Temporal itself ended keeps Temporal's word. */
  static String state(PersonRequest visit, RunSummary run) {
    return SlackText.line(RunStatus.of(run.shownState(), run.mode(), visit.language()).words(), 40);
  }

  static Block row(PersonRequest visit, String run, String markup) {
    return Block.Row.of(
        markup, Block.Button.of(visit.text("dialog.open"), RunButtons.DETAILS, run));
  }

  private static List<Block> part(
      PersonRequest visit, ListPage page, String heading, List<Block> rows, long more) {
    List<Block> blocks = new ArrayList<>();
    blocks.add(Block.Header.of(heading));
    blocks.addAll(rows);
    if (more > 0) {
      blocks.add(page.next(visit, visit.text("dialog.more", Long.toString(more))));
    }
    return blocks;
  }
}
