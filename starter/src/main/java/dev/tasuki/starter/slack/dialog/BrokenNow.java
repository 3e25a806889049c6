package dev.tasuki.starter.slack.dialog;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.text.IncidentText;
import dev.tasuki.protocol.api.OpenFailure;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.protocol.api.ScheduleResult;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.Lines;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.incident.IncidentMessages;
import dev.tasuki.slack.run.FixReference;
import dev.tasuki.starter.failure.OpenFailures;
import dev.tasuki.starter.incident.IncidentService;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The top of the home: what is broken, schedules, open incidents, pauses and temporary measures.
 */
record BrokenNow(
    RunService service,
    IncidentService incidents,
    TasukiConfiguration configuration,
    InstantSource clock) {
  private static final Logger LOG = LoggerFactory.getLogger(BrokenNow.class);
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  /** With these, the home stays within the 100 blocks of a window. */
  private static final int MOST_FAILURES = 8;

  private static final int MOST_FIXES = 2;
  private static final int MOST_ROWS = 4;
  private static final int LONGEST = 300;

  /** Begins to read all parts at once, since each may wait for a worker that does not answer. */
  Supplier<List<Block>> begin(PersonRequest visit, List<RunService.OpenRun> open) {
    List<CompletableFuture<List<Block>>> parts =
        List.of(
            read(visit, "failures", () -> failures(visit)),
            read(visit, "schedules", () -> schedules(visit)),
            read(visit, "incidents", () -> openIncidents(visit)),
            read(visit, "pauses", () -> pauses(visit)),
            CompletableFuture.completedFuture(measures(visit, open)));
    return () -> parts.stream().flatMap(part -> part.join().stream()).toList();
  }

  /** A part that cannot be read in time says so, and never looks like an empty one. */
  private static CompletableFuture<List<Block>> read(
      PersonRequest visit, String name, Supplier<List<Block>> part) {
    List<Block> unknown = List.of(Block.Section.of(visit.text("dialog.home." + name + ".unknown")));
    return CompletableFuture.supplyAsync(
            () -> {
              try {
                return part.get();
              } catch (RunbookException e) {
                LOG.info("the home is shown without its {}: {}", name, e.error().id());
                return unknown;
              }
            },
            Thread::startVirtualThread)
        .completeOnTimeout(unknown, PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
  }

  private List<Block> failures(PersonRequest visit) {
    OpenFailures.Found found = service.failures(visit.person(), visit.language());
    List<OpenFailure> all = found.failures();
    List<Block> blocks = new ArrayList<>();
    blocks.add(
        Block.Header.of(visit.text("dialog.home.failures", all.size() + (found.cut() ? "+" : ""))));
    found.unheard().stream()
        .limit(MOST_FAILURES)
        .forEach(why -> blocks.add(Block.Context.of(SlackText.said(why, LONGEST))));
    for (OpenFailure failure : all.stream().limit(MOST_FAILURES).toList()) {
      blocks.add(
          HomeDialog.row(
              visit, failure.fixRun().orElse(failure.run()).id(), words(visit, failure)));
      failure.fixes().stream()
          .limit(MOST_FIXES)
          .map(fix -> FixReference.block(failure.run().id(), fix))
          .forEach(blocks::add);
    }
    if (all.size() > MOST_FAILURES) {
      blocks.add(
          Block.Context.of(
              visit.text("dialog.more", Integer.toString(all.size() - MOST_FAILURES))));
    }
    return blocks;
  }

  private static String words(PersonRequest visit, OpenFailure failure) {
    String what =
        Stream.of(failure.object(), String.join(", ", failure.alerts()))
            .filter(it -> !it.isEmpty())
            .findFirst()
            .orElse(failure.title());
    List<String> lines = new ArrayList<>();
    lines.add(
        visit.text(
            "dialog.home.since",
            SlackText.line(what, LONGEST),
            SlackText.line(failure.run().target(), 100),
            SlackText.date(failure.since())));
    Stream.of(failure.harm(), failure.cause(), failure.basis().orElse(""))
        .filter(it -> !it.isEmpty())
        .forEach(it -> lines.add(SlackText.said(it, LONGEST)));
    if (failure.fixRun().isPresent()) {
      lines.add(visit.text("dialog.home.fix", HomeDialog.state(visit, failure.fixRun().get())));
    } else if (failure.run().ended().isEmpty()) {
      lines.add(
          visit.text(
              "dialog.home.run",
              SlackText.line(failure.title(), LONGEST),
              HomeDialog.state(visit, failure.run())));
    }
    return String.join("\n", lines);
  }

  private List<Block> schedules(PersonRequest visit) {
    List<Block> rows = new ArrayList<>();
    for (ScheduleSummary schedule : service.schedulesNeedingAttention(visit.person())) {
      String warnings = Text.join(" ", schedule.warnings()).in(visit.language());
      String words =
          "*"
              + SlackText.line(schedule.subject(), LONGEST)
              + "*\n"
              + SlackText.said(warnings, 4 * LONGEST);
      Optional<String> run = schedule.problem().flatMap(ScheduleResult::run);
      rows.add(run.isPresent() ? HomeDialog.row(visit, run.get(), words) : Block.Section.of(words));
    }
    return part(visit, "dialog.home.schedules", rows);
  }

  private List<Block> openIncidents(PersonRequest visit) {
    IncidentMessages messages = new IncidentMessages(visit.language(), configuration);
    List<Block> rows = new ArrayList<>();
    for (IncidentView view : incidents.list(visit.person(), false)) {
      String headline =
          IncidentText.of(view, clock.instant(), visit.language(), configuration.zone()).headline();
      rows.add(Block.Row.of(SlackText.line(headline, LONGEST), messages.button(view, "show")));
    }
    return part(visit, "dialog.home.incidents", rows);
  }

  private List<Block> pauses(PersonRequest visit) {
    return part(
        visit,
        "dialog.home.pauses",
        service.pauses(visit.person()).stream()
            .sorted(Comparator.comparing(pause -> pause.scope() == SwitchScope.RUN))
            .map(pause ->
                Block.Section.of(SlackText.said(pause.inWords().in(visit.language()), 2 * LONGEST)))
            .toList());
  }

  private static List<Block> measures(PersonRequest visit, List<RunService.OpenRun> open) {
    List<Block> rows = new ArrayList<>();
    for (RunService.OpenRun run : open.reversed()) {
      RunSummary summary = run.summary();
      run.temporary()
          .ifPresent(what ->
              rows.add(
                  HomeDialog.row(
                      visit,
                      summary.id(),
                      visit.text(
                          "dialog.home.since",
                          SlackText.line(what, LONGEST),
                          SlackText.line(summary.target(), 100),
                          SlackText.date(summary.started())))));
    }
    return part(visit, "dialog.home.measures", rows);
  }

  private static List<Block> part(PersonRequest visit, String heading, List<Block> rows) {
    List<Block> blocks = new ArrayList<>();
    if (!rows.isEmpty()) {
      blocks.add(Block.Header.of(visit.text(heading, Integer.toString(rows.size()))));
      blocks.addAll(Lines.firstBlocks(rows, MOST_ROWS, visit.language()));
    }
    return blocks;
  }
}
