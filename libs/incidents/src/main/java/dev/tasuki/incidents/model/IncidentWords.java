package dev.tasuki.incidents.model;

import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.runs.view.run.StepTitles;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** One sentence for users about an entry, a notice or an obstacle. It is data, and not escaped. */
public final class IncidentWords {

  private static final Set<Kind> ABOUT_A_CHANGE =
      Set.of(Kind.RUN_CHANGED, Kind.RUN_UNDONE, Kind.RUN_DEBT);

  private IncidentWords() {}

  /** Names these runs by title and target, and any other run by its id. */
  public static String entry(IncidentEntry entry, List<IncidentRun> runs, Locale language) {
    String by = name(entry.by(), runs, language);
    String subject = subject(entry, runs, language);
    String key = "log.entry." + entry.kind().word();
    if (subject.isEmpty() && (entry.kind() == Kind.COMMAND_TAKEN || entry.kind() == Kind.FACT)) {
      key += ".plain";
    }
    if (entry.kind() == Kind.FACT && entry.by().equals(IncidentRecord.DRILL_CONTROL)) {
      return with(by, entry.text());
    }
    return with(
        Text.of(key, by, subject).in(language),
        detail(entry, titles(entry.subject(), runs), language));
  }

  /** Who did something: a user by name, and a run by its title or else its runbook. */
  public static String name(String by, List<IncidentRun> runs, Locale language) {
    if (by.equals(IncidentRecord.DRILL_CONTROL)) {
      return Text.of("log.drill-control").in(language);
    }
    return IncidentRecord.runOf(by)
        .map(id ->
            runs.stream()
                .filter(run -> run.id().equals(id))
                .map(run -> Text.of("log.quoted", run.title()).in(language))
                .findFirst()
                .orElse(id.split(":", -1)[0]))
        .orElse(by.isEmpty() ? "Tasuki" : by);
  }

  /** A run by its title and target. */
  public static String run(IncidentRun run, Locale language) {
    return Text.of("log.run", run.title(), run.target()).in(language);
  }

  /** The entry that adds a run keeps its id, and so says which id the title stands for. */
  private static String subject(IncidentEntry entry, List<IncidentRun> runs, Locale language) {
    if (entry.kind() == Kind.PHASE) {
      return Text.of("log.phase." + entry.subject()).in(language);
    }
    return runs.stream()
        .filter(run -> run.id().equals(entry.subject()) && entry.kind() != Kind.RUN_JOINED)
        .map(run -> run(run, language))
        .findFirst()
        .orElse(entry.subject());
  }

  /** Those of one of these runs; none if the incident has forgotten it. */
  public static StepTitles titles(String id, List<IncidentRun> runs) {
    return runs.stream()
        .filter(run -> run.id().equals(id))
        .findFirst()
        .map(IncidentRun::titles)
        .orElseGet(() -> StepTitles.of(Map.of()));
  }

  private static String detail(IncidentEntry entry, StepTitles titles, Locale language) {
    if (ABOUT_A_CHANGE.contains(entry.kind())) {
      return titles.name(entry.text()).in(language);
    }
    Text detail =
        entry.kind() == Kind.RUN_ANSWERED
            ? entry
                .detail()
                .edited((_, index, part) ->
                    index == 1 && part.isLiteral() ? titles.name(part.english()) : part)
            : titles.in(entry.detail());

    return detail
        .argumentOf("now.ended", 0)
        .filter(_ -> entry.kind() == Kind.RUN_ENDED)
        .map(
            state -> detail.replace(state, Text.literal(Text.of("view.run." + state).in(language))))
        .orElse(detail)
        .in(language);
  }

  /** It begins with the incident, and with TRAINING in a drill; times are in the given zone. */
  public static String notice(
      IncidentView view, IncidentNotice notice, Locale language, ZoneId zone) {
    return notice(
        view,
        notice,
        language,
        DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm z", Locale.ENGLISH).withZone(zone)::format);
  }

  /** The same, with its time written by the caller. */
  public static String notice(
      IncidentView view, IncidentNotice notice, Locale language, Function<Instant, String> time) {
    String due = notice.due().map(time).orElse("");
    String what =
        notice
            .entry()
            .map(entry -> posted(entry, view.runs(), language))
            .orElseGet(() ->
                with(
                    Text.of(
                            "log.notice." + notice.kind().word(),
                            view.opening().title(),
                            notice.subject(),
                            due,
                            view.id())
                        .in(language),
                    notice.text()));
    return (view.opening().drill() ? Text.of("log.training").in(language) + " " : "")
        + view.id()
        + " "
        + view.severity()
        + ": "
        + what;
  }

  /** The digest of a signed report is for the log and the report itself. */
  private static String posted(IncidentEntry entry, List<IncidentRun> runs, Locale language) {
    return entry.kind() == Kind.SIGNED
        ? Text.of("log.entry.signed", entry.by(), entry.subject()).in(language)
        : entry(entry, runs, language);
  }

  /** Names these runs by title and target, and any other run by its id. */
  public static Text obstacle(IncidentView.Obstacle obstacle, List<IncidentRun> runs) {
    Optional<IncidentRun> run =
        runs.stream().filter(it -> it.id().equals(obstacle.run())).findAny();
    Text what =
        switch (obstacle.cause()) {
          case RUN ->
              run.map(it -> Text.of("obstacle.run.titled", it.title(), it.target(), it.id()))
                  .orElse(Text.of("obstacle.run", obstacle.id()));
          case DEBT ->
              run.map(it ->
                      Text.of("obstacle.rollback.titled", obstacle.id(), it.title(), it.target()))
                  .orElse(Text.of("obstacle.rollback", obstacle.id(), obstacle.run()));
          case LEFTOVER -> Text.of("obstacle.cleanup-item", obstacle.id());
          case DUTY -> Text.of("obstacle.duty", obstacle.id());
        };
    return obstacle.text().isEmpty()
        ? what
        : Text.join(": ", what, titles(obstacle.run(), runs).name(obstacle.text()));
  }

  public static String phase(IncidentPhase phase, Locale language) {
    return Text.of("log.phase." + phase.word()).in(language);
  }

  private static String with(String sentence, String text) {
    return text.isEmpty() ? sentence : sentence + ": " + text;
  }
}
