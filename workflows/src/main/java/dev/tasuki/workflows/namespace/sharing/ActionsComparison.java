package dev.tasuki.workflows.namespace.sharing;

import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares the plug-ins and workflows here with those of every process that has reported.
 *
 * @param names lists processes in a message
 */
record ActionsComparison(
    ActionsReport own, Function<Collection<String>, String> names, Locale language) {
  private static final String PART = "actions";

  /**
   * Returns nothing if no process has actions of its own.
   *
   * @param posted all recent reports, the oldest first
   * @param running the other processes, also those that report no actions
   */
  List<Diagnosis> with(List<String> posted, Set<String> running) {
    SortedMap<String, ActionsReport> others = new TreeMap<>();
    posted.stream()
        .flatMap(text -> ActionsReport.read(text).stream())
        .filter(report -> running.contains(report.process()))
        .forEach(report -> others.put(report.process(), report));
    Set<String> entries = new TreeSet<>(own.digests().keySet());
    others.values().forEach(report -> entries.addAll(report.digests().keySet()));
    if (entries.isEmpty()) {
      return List.of();
    }
    List<Diagnosis> found = new ArrayList<>();
    for (String entry : entries) {
      found.addAll(differences(entry, others.values()));
      failure(entry, others.values()).ifPresent(found::add);
    }
    if (found.isEmpty() && !others.isEmpty()) {
      found.add(
          Diagnosis.good(
              PART, Text.of("checkup.actions.same", names.apply(others.keySet())).in(language)));
    }
    found.addAll(unreached(running, others.keySet()));
    return List.copyOf(found);
  }

  private List<Diagnosis> differences(String entry, Collection<ActionsReport> others) {
    SortedMap<String, List<String>> byVersion = new TreeMap<>();
    for (ActionsReport other : others) {
      if (own.covers(entry) && other.covers(entry)) {
        byVersion
            .computeIfAbsent(version(other, entry), _ -> new ArrayList<>())
            .add(other.process());
      }
    }
    String here = version(own, entry);
    byVersion.remove(here);
    return byVersion.entrySet().stream()
        .map(there ->
            Diagnosis.degraded(
                PART,
                Text.of(
                        "checkup.actions.differ",
                        subject(entry),
                        here,
                        there.getKey(),
                        names.apply(there.getValue()))
                    .in(language),
                Text.of("checkup.actions.differ.fix").in(language)))
        .toList();
  }

  private Optional<Diagnosis> failure(String entry, Collection<ActionsReport> others) {
    List<String> workers =
        others.stream()
            .filter(other -> other.failing().contains(entry))
            .map(ActionsReport::process)
            .toList();
    if (workers.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Diagnosis.degraded(
            PART,
            Text.of("checkup.actions.failing", subject(entry), names.apply(workers)).in(language),
            Text.of("checkup.actions.failing.fix").in(language)));
  }

  private List<Diagnosis> unreached(Set<String> running, Set<String> compared) {
    List<Diagnosis> found = new ArrayList<>();
    List<String> silent = running.stream().filter(process -> !compared.contains(process)).toList();
    if (!silent.isEmpty()) {
      found.add(
          Diagnosis.unknown(
              PART,
              Text.of("checkup.actions.silent", names.apply(silent)).in(language),
              Text.of("checkup.actions.silent.fix").in(language)));
    }
    for (String role : List.of(SharingCheckup.Member.WORKER, SharingCheckup.Member.STARTER)) {
      if (Stream.concat(running.stream(), Stream.of(own.process()))
          .noneMatch(process -> process.startsWith(role + "@"))) {
        found.add(
            Diagnosis.unknown(
                PART,
                Text.of("checkup.actions.nobody", role).in(language),
                Text.of("checkup.actions.nobody.fix").in(language)));
      }
    }
    return found;
  }

  private String version(ActionsReport report, String entry) {
    return report.digests().getOrDefault(entry, Text.of("checkup.actions.missing").in(language));
  }

  private static Text subject(String entry) {
    return entry.equals(ActionsReport.OTHERS)
        ? Text.of("checkup.actions.others")
        : Text.literal(entry + ".*");
  }
}
