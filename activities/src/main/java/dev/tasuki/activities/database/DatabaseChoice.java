package dev.tasuki.activities.database;

import dev.tasuki.configuration.systems.DeclaredDatabase;
import dev.tasuki.runs.start.Target;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Selects the declared databases of a step's cluster, or of the clusters of its account.
 *
 * @param places the cluster of a name
 */
record DatabaseChoice(Map<String, DeclaredDatabase> databases, Function<String, Target> places) {
  /** An empty name or namespace stands for any. */
  List<DeclaredDatabase> of(String name, String namespace, Target target) {
    return databases.values().stream()
        .filter(one -> name.isEmpty() || name.equals(one.name()))
        .filter(one -> namespace.isEmpty() || one.namespaces().contains(namespace))
        .filter(one ->
            target.isPlace()
                && (target.name().equals(one.cluster())
                    || target.name().equals(places.apply(one.cluster()).account())))
        .toList();
  }
}
