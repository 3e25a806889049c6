package dev.tasuki.activities.database;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.probe.DatabaseConnections;
import dev.tasuki.catalogue.database.ReadSessions.Input;
import dev.tasuki.catalogue.database.ReadSessions.Output;
import dev.tasuki.configuration.systems.DeclaredDatabase;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Reads the declared databases of the step's cluster, or of the clusters of its account.
 *
 * @param places the cluster of a name
 */
public record ReadSessionsHandler(
    Map<String, DeclaredDatabase> databases,
    Function<String, Target> places,
    DatabaseConnections connections,
    KubernetesClients clusters)
    implements ReadingHandler<Input, Output> {
  @Override
  public Output read(Input input, Attempt attempt) {
    Output last =
        new Output(
            "",
            "",
            "",
            Text.of("sessions.undeclared"),
            Text.EMPTY,
            List.of(),
            List.of(),
            Instant.EPOCH);
    List<RunbookException> failures = new ArrayList<>();
    for (DeclaredDatabase database :
        new DatabaseChoice(databases, places)
            .of(input.database(), input.namespace(), attempt.call().target())) {
      try {
        SessionServer.Listed listed =
            connections.with(
                database,
                database.login(),
                attempt,
                connection -> SessionServer.of(database, connection, attempt).list());
        Output judged =
            new SessionPressure(
                    database, listed, SessionClients.of(database, clusters), input.olderThan())
                .judge();
        // Databases that share a full server all have a cause, but only one has the sessions.
        if (!judged.sessions().isEmpty()) {
          return judged;
        }
        if (last.cause().isEmpty()) {
          last = judged;
        }
      } catch (RunbookException e) {
        failures.add(e);
      }
    }
    // One that was not read may have the cause.
    if (last.cause().isEmpty() && !failures.isEmpty()) {
      throw failures.getFirst();
    }
    return last;
  }
}
