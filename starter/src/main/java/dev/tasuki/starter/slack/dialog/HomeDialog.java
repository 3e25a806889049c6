package dev.tasuki.starter.slack.dialog;

import dev.tasuki.configuration.targets.TargetLookup;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.protocol.api.LockSummary;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.protocol.policy.Quorum;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.Stopped;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.starter.lock.RunLocks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists: what waits for the reader, the runs of the reader's team, all open runs, locks. */
record HomeDialog(RunService service, TargetLookup targets) {
  private static final int MOST_ROWS = 15;

  /** Each costs a query to a worker. */
  private static final int MOST_ASKED = 100;

  private static final int AT_ONCE = 10;

  SlackReply home(PersonRequest visit) {
    List<RunSummary> open = service.open(visit.person());
    List<Block> blocks = new ArrayList<>(List.of(SearchDialog.field(visit, "")));
    blocks.addAll(waiting(visit, open));
    blocks.addAll(
        listed(visit, "home.team", open.stream().filter(ofTeam(visit.person())).toList()));
    blocks.add(Block.Context.of(visit.text("home.help")));
    return visit.form("home", SearchDialog.FORM, "", blocks);
  }

  SlackReply mine(PersonRequest visit) {
    List<RunSummary> open = service.open(visit.person());
    List<Block> blocks = waiting(visit, open);
    blocks.addAll(
        listed(
            visit,
            "home.started",
            open.stream().filter(run -> run.requester().equals(visit.person().name())).toList()));
    return visit.window("home", blocks);
  }

  SlackReply open(PersonRequest visit) {
    List<RunSummary> open = service.open(visit.person());
    return new SlackReply.Said(
        visit.text("status.open", Integer.toString(open.size())),
        listed(visit, "status.open", open));
  }

  SlackReply locks(PersonRequest visit) {
    List<Block> rows = new ArrayList<>();
    RunLocks.Page page = service.locks(visit.person());
    for (LockSummary lock : page.locks()) {
      String key = SlackText.code(lock.key(), 200);
      String queue = Integer.toString(lock.queue().size());
      rows.add(
          lock.holder()
              .map(
                  holder ->
                      row(
                          visit,
                          holder.run(),
                          visit.text(
                              "locks.held",
                              key,
                              SlackText.code(holder.run(), 200),
                              SlackText.date(holder.since()),
                              queue)))
              .orElseGet(() -> Block.Section.of(visit.text("locks.settles", key, queue))));
    }
    int all = rows.size() + page.more();
    return new SlackReply.Said(
        visit.text("locks", Integer.toString(all)), part(visit, "locks", rows, all));
  }

  private Predicate<RunSummary> ofTeam(Person person) {
    Set<String> owned =
        service.runbooks().stream()
            .map(CheckedRunbook::definition)
            .filter(runbook -> person.groups().contains(runbook.owner()))
            .map(RunbookDefinition::id)
            .collect(Collectors.toSet());
    return run ->
        run.requester().equals(person.name())
            || owned.contains(run.runbook())
            || targets
                .find(run.target())
                .filter(target -> person.groups().contains(target.owner()))
                .isPresent();
  }

  private List<Block> waiting(PersonRequest visit, List<RunSummary> open) {
    Predicate<RunSummary> ours = ofTeam(visit.person());
    // One branch of a run may ask while another works.
    List<RunSummary> likely =
        open.stream()
            .sorted(
                Comparator.comparing(
                        (RunSummary run) ->
                            !run.waitsFor().equals(Optional.of(RunSummary.WaitsFor.PEOPLE)))
                    .thenComparing(run -> !ours.test(run)))
            .limit(MOST_ASKED)
            .toList();
    List<List<Block>> answered =
        likely.stream()
            .gather(
                java.util.stream.Gatherers.mapConcurrent(
                    AT_ONCE, run -> needs(visit, run, ours.test(run))))
            .takeWhile(Optional::isPresent)
            .flatMap(Optional::stream)
            .toList();
    List<Block> blocks =
        part(visit, "home.waiting", answered.stream().flatMap(List::stream).toList());
    if (answered.size() < open.size()) {
      blocks.add(
          Block.Context.of(
              visit.text("home.unasked", Integer.toString(open.size() - answered.size()))));
    }
    return blocks;
  }

  /** Absent where no worker answers, so that the other runs need not be asked. */
  private Optional<List<Block>> needs(PersonRequest visit, RunSummary run, boolean ours) {
    RunPage page;
    try {
      page = service.page(visit.person(), run.id());
    } catch (RunbookException e) {
      return e.error() == RunbookError.NO_WORKER
          ? Optional.empty()
          : Optional.of(List.of(row(visit, run.id(), Declined.markup(e, visit.texts()))));
    }
    RunView view = page.view();
    List<String> needs = new ArrayList<>();
    view.questions().stream()
        .filter(question -> page.yours().contains(question.gate()))
        .forEach(
            question ->
                needs.add(
                    visit.text(
                        "home.question",
                        SlackText.line(question.ask(), 200),
                        SlackText.date(question.expires()))));
    view.forms().stream()
        .filter(form -> Quorum.inAny(visit.person(), form.who()))
        .forEach(form -> needs.add(visit.text("home.form", SlackText.line(form.text(), 200))));
    view.held().stream()
        .filter(held -> ours && !Stopped.frozen(held))
        .forEach(
            held ->
                needs.add(
                    visit.text(
                        "home.held", SlackText.line(held.whyText().in(visit.language()), 200))));
    String title = "*" + SlackText.line(view.title() + " · " + view.target().name(), 200) + "*\n";
    return Optional.of(needs.stream().map(need -> row(visit, view.id(), title + need)).toList());
  }

  private List<Block> listed(PersonRequest visit, String heading, List<RunSummary> runs) {
    Set<String> ids = runs.stream().map(RunSummary::runbook).collect(Collectors.toSet());
    Map<String, String> titles =
        service.runbooks().stream()
            .filter(runbook -> ids.contains(runbook.definition().id()))
            .map(runbook -> runbook.definition(visit.language().getLanguage()))
            .collect(Collectors.toMap(RunbookDefinition::id, RunbookDefinition::title));
    return part(
        visit,
        heading,
        runs.stream()
            .map(
                run ->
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
                                state(visit, run.state()),
                                SlackText.line(run.requester(), 100),
                                SlackText.date(run.started()))))
            .toList());
  }

  /** What Temporal itself ended keeps Temporal's word. */
  private static String state(PersonRequest visit, String word) {
    return Stream.of(RunState.values()).anyMatch(state -> state.word().equals(word))
        ? visit.runTexts().text("state." + word)
        : SlackText.line(word, 40);
  }

  private static Block row(PersonRequest visit, String run, String markup) {
    return Block.Row.of(markup, Block.Button.of(visit.text("open"), RunButtons.DETAILS, run));
  }

  private static List<Block> part(PersonRequest visit, String heading, List<Block> rows) {
    return part(visit, heading, rows, rows.size());
  }

  private static List<Block> part(PersonRequest visit, String heading, List<Block> rows, int all) {
    List<Block> blocks = new ArrayList<>();
    blocks.add(Block.Header.of(visit.text(heading, Integer.toString(all))));
    rows.stream().limit(MOST_ROWS).forEach(blocks::add);
    int more = all - Math.min(rows.size(), MOST_ROWS);
    if (more > 0) {
      blocks.add(Block.Context.of(visit.text("more", Integer.toString(more))));
    }
    return blocks;
  }
}
