package dev.tasuki.activities.database;

import dev.tasuki.catalogue.database.ReadSessions;
import dev.tasuki.configuration.systems.DeclaredDatabase;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Judges the sessions of one database. Waiting sessions use up connections, so locks come first.
 * The sessions of other databases count towards the limit of the server, and are never offered for
 * ending.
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
    List<DatabaseSession> holders = headsOfQueues(waiting);
    List<DatabaseSession> heads = those(one -> holders.contains(one) && isOld(one));
    if (!heads.isEmpty()) {
      return answer(
          "locks",
          Text.of(
              "sessions.locks",
              ShortList.inWords(namesOf(heads), MOST_NAMED),
              database.name(),
              DurationText.write(
                  Duration.between(heads.getFirst().since(), listed.at())
                      .truncatedTo(ChronoUnit.SECONDS)),
              waiting.size()),
          heads);
    }
    Optional<DatabaseSession> foreign = holders.stream().filter(this::isOld).findFirst();
    if (foreign.isPresent()) {
      return answer(
          "locks",
          Text.of(
              "sessions.locks-foreign",
              database.name(),
              waiting.size(),
              String.valueOf(foreign.get().id()),
              clients.nameOf(foreign.get())),
          List.of());
    }
    if (holders.isEmpty() && waiting.stream().anyMatch(this::isOld)) {
      return answer(
          "locks",
          Phrases.sentences(
              Text.of("sessions.locks-unknown", database.name(), waiting.size()),
              listed.blindSpot()),
          List.of());
    }
    return judgeConnections();
  }

  /** A session that waits itself goes on once the head of its queue has ended. */
  private List<DatabaseSession> headsOfQueues(List<DatabaseSession> waiting) {
    Set<Long> ahead = new HashSet<>();
    List<DatabaseSession> reached = waiting;
    while (ahead.addAll(reached.stream().flatMap(one -> one.blockers().stream()).toList())) {
      reached = listed.sessions().stream().filter(one -> ahead.contains(one.id())).toList();
    }
    return reached.stream().filter(one -> !one.waiting()).toList();
  }

  private ReadSessions.Output judgeConnections() {
    int own = those(_ -> true).size();
    int foreign = listed.sessions().size() - own;
    Text others = foreign == 0 ? Text.EMPTY : Text.of("sessions.others", foreign);
    if (own + foreign < FULL * listed.limit()) {
      return answer(
          "",
          Phrases.sentences(Text.of("sessions.calm", database.name(), own, listed.limit()), others),
          List.of());
    }
    if (foreign >= own) {
      return answer(
          "connections",
          Text.of("sessions.full-foreign", database.name(), own + foreign, listed.limit(), foreign),
          List.of());
    }
    Map.Entry<String, List<DatabaseSession>> most = byClient().getFirst();
    Text full =
        Text.of(
            "sessions.full",
            database.name(),
            own,
            listed.limit(),
            most.getKey(),
            most.getValue().size());
    return answer(
        "connections",
        Phrases.sentences(full, others),
        most.getValue().stream().filter(one -> one.idle() && isOld(one)).toList());
  }

  private boolean isOld(DatabaseSession session) {
    return !session.since().plus(olderThan).isAfter(listed.at());
  }

  /** Only sessions of this database, the oldest first. */
  private List<DatabaseSession> those(Predicate<DatabaseSession> wanted) {
    return listed.sessions().stream()
        .filter(DatabaseSession::own)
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
            .map(one ->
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
        summary,
        Text.join(" ", holders),
        offered.stream().map(DatabaseSession::key).toList(),
        namesOf(offered),
        listed.at());
  }
}
