package dev.tasuki.activities.kubernetes.access;

import dev.tasuki.activities.kubernetes.access.NeededRights.Right;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.runbook.iam.WrittenCall;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Asks a cluster's access reviews which rights one call lacks, in the namespace that it names. */
public record ClusterRights(KubernetesClients clients) {
  private static final int NAMED = 5;

  /** One sentence for each identity that lacks something. Throws if that cannot be found out. */
  public List<Text> missing(WrittenCall call, Target target) {
    ClusterRoles roles = ClusterRoles.of(List.of(call.facts()));
    if (!roles.ofManagement().read().isEmpty()
        && clients.argoCd(target.name()).management().isPresent()) {
      throw new RunbookException(RunbookError.TARGET_INVALID, Text.of("rights.in-management"));
    }
    List<Text> sentences = new ArrayList<>();
    for (Identity identity : List.of(Identity.READ, Identity.CHANGE)) {
      List<Right> needed =
          NeededRights.of(new TreeMap<>(Map.of("", roles)), identity).all().stream()
              .map(right -> right.on(input(call, "namespace"), ""))
              .toList();
      if (needed.isEmpty()) {
        continue;
      }
      SelfReview self = new SelfReview(clients.of(target.name(), identity));
      List<String> missing =
          missing(self, needed, input(call, "name", "node", "pod")).map(Right::toString).toList();
      if (!missing.isEmpty()) {
        sentences.add(
            Text.of(
                identity == Identity.READ ? "rights.cluster.read" : "rights.cluster.change",
                target.name(),
                ShortList.inWords(missing, NAMED)));
      }
    }
    return sentences;
  }

  /** A role may grant a right for the named object alone. */
  private static Stream<Right> missing(SelfReview self, List<Right> needed, String name) {
    List<Right> missing = new ArrayList<>(needed);
    missing.removeAll(self.held(needed));
    if (!name.isEmpty()) {
      self.held(missing.stream().map(right -> right.on(right.namespace(), name)).toList())
          .forEach(held -> missing.remove(held.on(held.namespace(), "")));
    }
    return missing.stream();
  }

  /** The first of these inputs that the call has; empty if it has none. */
  private static String input(WrittenCall call, String... names) {
    return Stream.of(names)
        .flatMap(name -> Stream.ofNullable(call.inputs().get(name)))
        .map(Object::toString)
        .findFirst()
        .orElse("");
  }
}
