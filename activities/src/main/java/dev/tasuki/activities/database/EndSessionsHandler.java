package dev.tasuki.activities.database;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.probe.DatabaseConnections;
import dev.tasuki.catalogue.database.EndSessions;
import dev.tasuki.catalogue.database.EndSessions.Input;
import dev.tasuki.catalogue.database.EndSessions.Output;
import dev.tasuki.configuration.systems.DeclaredDatabase;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Ends those of the named sessions that belong to the database, and are still what they were when
 * they were read.
 */
public record EndSessionsHandler(
    Map<String, DeclaredDatabase> databases,
    DatabaseConnections connections,
    KubernetesClients clusters)
    implements PreparingHandler<Input, Output> {
  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    String cluster = attempt.call().target().name();
    DeclaredDatabase database =
        Optional.ofNullable(databases.get(input.database()))
            .filter(it -> it.cluster().equals(cluster) && it.changeLogin().isPresent())
            .orElseThrow(() ->
                new RunbookException(
                    RunbookError.TARGET_UNCONFIGURED,
                    Text.of("sessions.no-login", input.database(), cluster)));
    return Prepared.inSteps(
        Map.of(EndSessions.SERVER, database.host() + ":" + database.port()),
        () -> effects(database, input, attempt),
        () ->
            connections.with(
                database,
                database.changeLogin().orElseThrow(),
                attempt,
                connection ->
                    end(SessionServer.of(database, connection, attempt), input, attempt)));
  }

  /** It logs in as the change will, so that a missing privilege shows before anybody approves. */
  private List<Text> effects(DeclaredDatabase database, Input input, Attempt attempt) {
    List<DatabaseSession> sessions =
        connections.with(
            database,
            database.changeLogin().orElseThrow(),
            attempt,
            connection -> unchanged(SessionServer.of(database, connection, attempt), input));
    if (sessions.isEmpty()) {
      return List.of(Text.of("effect.changes-nothing", Text.of("sessions.gone")));
    }
    SessionClients clients = SessionClients.of(database, clusters);
    List<Text> effects = new ArrayList<>();
    SortedMap<String, List<String>> idle = new TreeMap<>();
    for (DatabaseSession one : sessions) {
      String id = String.valueOf(one.id());
      if (!one.own()) {
        effects.add(Text.of("sessions.spares-foreign", id, database.name()));
      } else if (one.idle()) {
        idle.computeIfAbsent(clients.nameOf(one), _ -> new ArrayList<>()).add(id);
      } else {
        effects.add(
            one.statementInShort().isEmpty()
                ? Text.of("sessions.ends", id, clients.nameOf(one))
                : Text.of(
                    "sessions.ends-statement", id, clients.nameOf(one), one.statementInShort()));
      }
    }
    idle.forEach((client, ids) ->
        effects.add(Text.of("sessions.ends-idle", client, String.join(", ", ids))));
    return List.copyOf(effects);
  }

  private static Outcome<Output> end(SessionServer server, Input input, Attempt attempt)
      throws SQLException {
    boolean changed = attempt.sentBefore();
    for (DatabaseSession session : unchanged(server, input)) {
      if (session.own()) {
        attempt.sending();
        attempt.fence();
        changed |= server.end(session);
      }
    }
    return new Outcome<>(new Output(changed), changed);
  }

  /** Fails if the login may not end those of them that belong to the database. */
  private static List<DatabaseSession> unchanged(SessionServer server, Input input)
      throws SQLException {
    List<DatabaseSession> sessions =
        server.list().sessions().stream()
            .filter(
                one -> input.sessions().contains(one.key()) && !one.since().isAfter(input.readAt()))
            .sorted(Comparator.comparingLong(DatabaseSession::id))
            .toList();
    server.checkMayEnd(sessions.stream().filter(DatabaseSession::own).toList());
    return sessions;
  }
}
