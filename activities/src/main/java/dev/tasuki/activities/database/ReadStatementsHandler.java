package dev.tasuki.activities.database;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.probe.DatabaseConnections;
import dev.tasuki.catalogue.database.ReadStatements.Input;
import dev.tasuki.catalogue.database.ReadStatements.Output;
import dev.tasuki.configuration.systems.DeclaredDatabase;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Watches the declared databases of the step's cluster, one after another.
 *
 * @param places the cluster of a name
 */
public record ReadStatementsHandler(
    Map<String, DeclaredDatabase> databases,
    Function<String, Target> places,
    DatabaseConnections connections,
    KubernetesClients clusters)
    implements ReadingHandler<Input, Output> {
  @Override
  public Output read(Input input, Attempt attempt) {
    Output best = new Output("", "", "", "", Text.of("sessions.undeclared"), Text.EMPTY);
    List<RunbookException> failures = new ArrayList<>();
    for (DeclaredDatabase database :
        new DatabaseChoice(databases, places)
            .of(input.database(), input.namespace(), attempt.call().target())) {
      try {
        WatchedWork work =
            connections.with(
                database,
                database.login(),
                attempt,
                connection ->
                    WatchedWork.of(
                        StatementServer.of(database, connection), input.watch(), attempt));
        Output judged =
            new StatementPressure(database.name(), work, SessionClients.of(database, clusters))
                .judge();
        if (!judged.cause().isEmpty()) {
          return judged;
        }
        if (best.statement().isEmpty() && best.table().isEmpty()) {
          best = judged;
        }
      } catch (RunbookException e) {
        failures.add(e);
      }
    }
    // One that was not read may have the cause.
    if (!failures.isEmpty()) {
      throw failures.getFirst();
    }
    return best;
  }
}
