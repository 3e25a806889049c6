package dev.tasuki.cli.audit;

import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.cli.Terminal;
import dev.tasuki.cli.TextTable;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.journal.chain.IncidentTrail;
import dev.tasuki.journal.chain.JournalPair;
import dev.tasuki.journal.chain.JournalRow;
import dev.tasuki.journal.chain.JournalSearch;
import dev.tasuki.journal.chain.JournalSegment;
import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import dev.tasuki.values.type.MomentText;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "audit",
    description = "Lists who started, approved and changed what.",
    subcommands = {AuditVerifyCommand.class, AuditCommand.Head.class})
public final class AuditCommand extends JournalCommand {
  /** The journal stores this kind as {@link #QUESTION}, and --kind accepts both names. */
  private static final String APPROVAL_REQUEST = "approval-request";

  private static final String QUESTION = "question";
  private static final List<String> OF_PEOPLE =
      List.of(
          "start",
          "decision",
          "break-glass",
          "command",
          "answer",
          "review",
          "late-click",
          "restore",
          "failover",
          "refusal",
          "codec",
          "schedule");

  private static final List<String> OTHER_KINDS =
      List.of(
          "request",
          "incident",
          APPROVAL_REQUEST,
          "form",
          "hold",
          "intent",
          "outcome",
          "lost",
          "probe",
          "evidence",
          "end",
          "session",
          "configuration",
          "bundle",
          "runbooks",
          "switches",
          "standing",
          "outage",
          "dropped",
          "forged");

  private static final List<String> OF_INCIDENTS =
      Stream.concat(OF_PEOPLE.stream(), Stream.of("incident", "outcome", "lost", "probe", "end"))
          .toList();

  /** Printed at once, so that a year needs little memory. */
  private static final int ROWS = 10_000;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description = "Only entries since then: 30d, 2026-11-01, or 2026-11-01T09:00:00+09:00.")
  Optional<String> since = Optional.empty();

  @Option(names = "--until", paramLabel = "TIME", description = "Only entries before then.")
  Optional<String> until = Optional.empty();

  @Option(names = "--person", paramLabel = "NAME", description = "Only what this user did.")
  String person = "";

  @Option(names = "--target", paramLabel = "NAME", description = "Only on this cluster or account.")
  String target = "";

  @Option(names = "--runbook", paramLabel = "ID", description = "Only this runbook.")
  String runbook = "";

  @Option(
      names = "--run",
      paramLabel = "RUN",
      description = "All entries of this run and its child runs. Give the full id.")
  String run = "";

  @Option(
      names = "--incident",
      paramLabel = "ID",
      description = "The log of this incident, and what was decided and changed in its runs.")
  String incident = "";

  @Option(
      names = "--kind",
      paramLabel = "KIND",
      split = ",",
      description =
          "Such as decision,break-glass or intent,outcome; or all. Default: what users did.")
  List<String> kinds = new ArrayList<>();

  @Option(
      names = "--output",
      paramLabel = "text|json",
      description = "Output format. Default: text.")
  Output output = Output.text;

  @Override
  ExitCode read(JournalStore store, Optional<TasukiConfiguration> configuration)
      throws IOException {
    List<String> wanted =
        kinds.isEmpty() && run.isEmpty() ? (incident.isEmpty() ? OF_PEOPLE : OF_INCIDENTS) : kinds;
    JournalSearch search =
        new JournalSearch(
            since.map(this::moment).orElse(Instant.EPOCH),
            until.map(this::moment).orElse(Instant.MAX),
            wanted.contains("all")
                ? List.of()
                : wanted.stream()
                    .map(kind -> kind.equals(APPROVAL_REQUEST) ? QUESTION : kind)
                    .toList(),
            person.toLowerCase(Locale.ROOT),
            target,
            runbook,
            run);
    refuseWhatFindsNothing(search);
    Predicate<JournalRow> ofIncident =
        incident.isEmpty() ? _ -> true : IncidentTrail.of(wholeIncident(incident), store)::has;
    Optional<JournalStore> other = otherJournal(Optional.empty(), configuration);
    try {
      long count =
          new JournalPair(store, other.filter(this::answers))
              .search(search)
              .filter(ofIncident)
              .gather(Gatherers.windowFixed(ROWS))
              .mapToLong(this::print)
              .sum();
      terminal().complain(text("cli.audit.count", count));
    } finally {
      other.ifPresent(JournalStore::close);
    }
    return ExitCode.DONE;
  }

  private boolean answers(JournalStore other) {
    try {
      var _ = other.lastSegment();
      return true;
    } catch (IOException e) {
      terminal().complain(Text.of("failover.gap.unread", e).in(terminal().language()));
      return false;
    }
  }

  /** An empty list would say that nothing happened. */
  private void refuseWhatFindsNothing(JournalSearch search) {
    List<String> known = Stream.concat(OF_PEOPLE.stream(), OTHER_KINDS.stream()).toList();
    for (String kind : search.kinds()) {
      if (!known.contains(kind) && !kind.equals(QUESTION)) {
        throw new CliException(
            ExitCode.WRONG_USAGE, text("cli.audit.kind", kind, String.join(", ", known)));
      }
    }
    if (!search.since().isBefore(search.until())) {
      throw new CliException(
          ExitCode.WRONG_USAGE,
          text("cli.audit.span", since.orElse("1970-01-01"), until.orElse("")));
    }
    if (!run.isEmpty() && run.split(":", -1).length < 3) {
      throw new CliException(ExitCode.WRONG_USAGE, text("cli.audit.run", run));
    }
  }

  /** Bypasses {@link Terminal#print}, which would rewrite commands that users quoted. */
  private int print(List<JournalRow> rows) {
    if (output == Output.json) {
      rows.forEach(row -> terminal().out().println(Json.write(row)));
    } else {
      TextTable table = new TextTable(text("cli.audit.columns").split(",", -1), terminal());
      for (JournalRow row : rows) {
        String at =
            DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
                row.at().truncatedTo(ChronoUnit.SECONDS).atZone(terminal().zone()));
        String about =
            row.run().isEmpty()
                ? (row.runbook() + " " + Target.shown(row.target())).strip()
                : row.run();
        String kind = row.kind().equals(QUESTION) ? APPROVAL_REQUEST : row.kind();
        table.row(
            Stream.of(at, kind, row.person(), about, row.step(), row.text())
                .map(JournalEntry::line)
                .toArray(String[]::new));
      }
      terminal().out().print(table.text());
    }
    return rows.size();
  }

  private Instant moment(String written) {
    try {
      return DurationText.parse(written)
          .map(terminal().clock().instant()::minus)
          .or(() -> written.contains(":") ? MomentText.parse(written) : Optional.empty())
          .orElseGet(() -> LocalDate.parse(written).atStartOfDay(terminal().zone()).toInstant());
    } catch (DateTimeException e) {
      throw new CliException(ExitCode.WRONG_USAGE, text("cli.audit.time", written), e);
    }
  }

  @Command(
      name = "head",
      description = "Prints the journal's head. Store it elsewhere for audit verify --pin.")
  static final class Head extends JournalCommand {
    @Override
    ExitCode read(JournalStore store, Optional<TasukiConfiguration> configuration)
        throws IOException {
      terminal()
          .print(
              JournalSegment.read(store, Math.max(1, store.lastSegment())).signed().pin() + "\n");
      return ExitCode.DONE;
    }
  }
}
