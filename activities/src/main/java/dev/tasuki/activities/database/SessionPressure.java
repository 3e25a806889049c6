package dev.tasuki.activities.database;

import dev.tasuki.catalogue.database.ReadSessions;
import dev.tasuki.catalogue.kubernetes.diagnosis.Bilingual;
import dev.tasuki.configuration.systems.DeclaredDatabase;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Judges the sessions of one database. Waiting sessions use up connections, so locks come first.
 */
record SessionPressure(
    DeclaredDatabase database,
    SessionServer.Listed listed,
    SessionClients clients,
    Duration olderThan) {
  private static final double FULL = 0.9;
  private static final int MOST_NAMED = 5;

  ReadSessions.Output judge() {
    List<DatabaseSession> waiting = those(DatabaseSession::waiting);
    Set<Long> blocking =
        waiting.stream().flatMap(one -> one.blockers().stream()).collect(Collectors.toSet());
    // One that waits itself goes on once the head of its queue has ended.
    List<DatabaseSession> heads =
        those(one -> blocking.contains(one.id()) && !one.waiting() && isOld(one));
    if (!heads.isEmpty()) {
      return answer(
          "locks",
          Text.of(
              "sessions.locks",
              String.join(", ", ShortList.of(namesOf(heads), MOST_NAMED)),
              database.name(),
              DurationText.write(
                  Duration.between(heads.getFirst().since(), listed.at())
                      .truncatedTo(ChronoUnit.SECONDS)),
              waiting.size()),
          heads);
    }
    boolean holderIsKnown = !those(one -> blocking.contains(one.id()) && !one.waiting()).isEmpty();
    if (!holderIsKnown && waiting.stream().anyMatch(this::isOld)) {
      return answer(
          "locks", Text.of("sessions.locks-unknown", database.name(), waiting.size()), List.of());
    }
    if (listed.sessions().size() >= FULL * listed.limit()) {
      Map.Entry<String, List<DatabaseSession>> most = byClient().getFirst();
      return answer(
          "connections",
          Text.of(
              "sessions.full",
              database.name(),
              listed.sessions().size(),
              listed.limit(),
              most.getKey(),
              most.getValue().size()),
          most.getValue().stream().filter(one -> one.idle() && isOld(one)).toList());
    }
    return answer(
        "",
        Text.of("sessions.calm", database.name(), listed.sessions().size(), listed.limit()),
        List.of());
  }

  private boolean isOld(DatabaseSession session) {
    return !session.since().plus(olderThan).isAfter(listed.at());
  }

  /** The oldest first. */
  private List<DatabaseSession> those(Predicate<DatabaseSession> wanted) {
    return listed.sessions().stream()
        .filter(wanted)
        .sorted(Comparator.comparing(DatabaseSession::since))
        .toList();
  }

  private List<Map.Entry<String, List<DatabaseSession>>> byClient() {
    return those(_ -> true).stream()
        .collect(Collectors.groupingBy(clients::nameOf, TreeMap::new, Collectors.toList()))
        .entrySet()
        .stream()
        .sorted(Comparator.comparingInt(one -> -one.getValue().size()))
        .toList();
  }

  private List<String> namesOf(List<DatabaseSession> sessions) {
    return sessions.stream().map(clients::nameOf).distinct().toList();
  }

  private ReadSessions.Output answer(String cause, Text summary, List<DatabaseSession> atFault) {
    List<Text> holders =
        byClient().stream()
            .limit(MOST_NAMED)
            .map(
                one ->
                    Text.of(
                        "sessions.holder",
                        one.getKey(),
                        one.getValue().size(),
                        one.getValue().stream().filter(DatabaseSession::idle).count(),
                        one.getValue().stream().filter(DatabaseSession::waiting).count()))
            .toList();
    List<DatabaseSession> offered =
        atFault.stream()
            .filter(_ -> database.changeLogin().isPresent())
            .limit(ReadSessions.MOST_SESSIONS)
            .toList();
    return new ReadSessions.Output(
        database.name(),
        database.namespaces().stream().findFirst().orElse(""),
        cause,
        Bilingual.of(summary),
        Bilingual.of(Text.join(" ", holders)),
        offered.stream().map(DatabaseSession::key).toList(),
        namesOf(offered),
        listed.at());
  }
}
