package dev.tasuki.runbook.testing;

import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.yaml.YamlNode;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The setup of a test case, from {@code given} or the case itself. */
record Setting(
    Optional<Mode> mode,
    Optional<Target> target,
    Optional<Instant> now,
    Optional<String> requester,
    Optional<String> reason,
    Optional<String> incident,
    Optional<Boolean> drill,
    SortedMap<String, YamlNode> parameters,
    SortedMap<String, List<Reply>> answers,
    Optional<List<PersonAct>> people,
    List<PersonAct> morePeople,
    Optional<RunbookTestAlert> alert) {
  static final Setting NONE =
      new Setting(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          new TreeMap<>(),
          new TreeMap<>(),
          Optional.empty(),
          List.of(),
          Optional.empty());

  Setting {
    morePeople = List.copyOf(morePeople);
    parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
    answers = Collections.unmodifiableSortedMap(new TreeMap<>(answers));
  }

  /** This one, and what it leaves open from the other. */
  Setting over(Setting given) {
    SortedMap<String, YamlNode> allParameters = new TreeMap<>(given.parameters);
    allParameters.putAll(parameters);
    SortedMap<String, List<Reply>> allAnswers = new TreeMap<>(given.answers);
    allAnswers.putAll(answers);
    return new Setting(
        mode.or(given::mode),
        target.or(given::target),
        now.or(given::now),
        requester.or(given::requester),
        reason.or(given::reason),
        incident.or(given::incident),
        drill.or(given::drill),
        allParameters,
        allAnswers,
        people.or(given::people),
        Stream.concat(given.morePeople.stream(), morePeople.stream()).toList(),
        alert.or(given::alert));
  }
}
