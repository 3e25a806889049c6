package dev.tasuki.activities.kubernetes.access;

import dev.tasuki.catalogue.Permission.Rbac;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.runbook.runner.RunnerRoles;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What runbooks need of one identity of a cluster.
 *
 * @param byRunbook those that need nothing are not there
 */
record NeededRights(SortedMap<String, SortedSet<Right>> byRunbook) {
  /**
   * One verb of one resource, or of one URL that begins with a slash.
   *
   * @param namespace empty for all
   * @param name of the object; empty for all
   */
  record Right(String verb, String group, String resource, String namespace, String name)
      implements Comparable<Right> {
    Right(String verb, String group, String resource) {
      this(verb, group, resource, "", "");
    }

    Right on(String otherNamespace, String otherName) {
      return new Right(verb, group, resource, otherNamespace, otherName);
    }

    @Override
    public int compareTo(Right other) {
      return toString().compareTo(other.toString());
    }

    @Override
    public String toString() {
      return verb
          + " "
          + resource
          + (group.isEmpty() ? "" : "." + group)
          + (name.isEmpty() ? "" : "/" + name)
          + (namespace.isEmpty() ? "" : " -n " + namespace);
    }
  }

  static NeededRights of(SortedMap<String, ClusterRoles> roles, Identity identity) {
    SortedMap<String, SortedSet<Right>> byRunbook = new TreeMap<>();
    roles.forEach((runbook, both) -> {
      SortedSet<Right> rights = rights(identity == Identity.READ ? both.read() : both.change());
      if (!rights.isEmpty()) {
        byRunbook.put(runbook, rights);
      }
    });
    return new NeededRights(byRunbook);
  }

  static List<Right> ofRunners(RunnerRoles roles, Identity identity) {
    boolean reads = identity == Identity.READ;
    List<Right> all = new ArrayList<>();
    for (Right right : rights(reads ? roles.rules().read() : roles.rules().change())) {
      all.add(new Right(right.verb(), right.group(), right.resource(), roles.namespace(), ""));
    }
    if (reads) {
      roles
          .secrets()
          .forEach(name -> all.add(new Right("get", "", "secrets", roles.namespace(), name)));
    }
    return all;
  }

  private static SortedSet<Right> rights(List<Rbac> rules) {
    return rules.stream()
        .flatMap(rule ->
            rule.verbs().stream().map(verb -> new Right(verb, rule.group(), rule.resource())))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Each once. */
  SortedSet<Right> all() {
    return byRunbook.values().stream()
        .flatMap(Collection::stream)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The first right that each runbook lacks; those that lack none are not there. */
  Map<String, Right> lacking(Predicate<Right> held) {
    Map<String, Right> lacking = new LinkedHashMap<>();
    byRunbook.forEach((runbook, rights) ->
        rights.stream()
            .filter(held.negate())
            .findFirst()
            .ifPresent(right -> lacking.put(runbook, right)));
    return lacking;
  }
}
