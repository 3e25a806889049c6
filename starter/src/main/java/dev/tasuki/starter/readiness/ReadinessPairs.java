package dev.tasuki.starter.readiness;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.configuration.ReadinessSettings;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.api.ReadinessReport;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.library.StartableRunbook;
import dev.tasuki.starter.plan.PlannedGates;
import dev.tasuki.starter.run.ConfiguredTargets;
import dev.tasuki.starter.run.RunIds;
import dev.tasuki.starter.run.RunStart;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.ErrorText;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The runbook and target pairs to check, with the obstacles evident from tasuki.yml alone. */
@Singleton
final class ReadinessPairs {
  private final TasukiConfiguration configuration;
  private final Runbooks runbooks;
  private final ConfiguredTargets targets;
  private final Locale language;

  ReadinessPairs(TasukiConfiguration configuration, Runbooks runbooks, ConfiguredTargets targets) {
    this.configuration = configuration;
    this.runbooks = runbooks;
    this.targets = targets;
    this.language = configuration.language();
  }

  record Pair(String runbook, Target target) {
    String key() {
      return runbook + ":" + target.name();
    }

    List<String> cause(Instant night) {
      return List.of(ReadinessSettings.REQUESTER, night.toString(), key());
    }

    String runId(Instant night) {
      return RunIds.of(runbook, target.name(), cause(night));
    }
  }

  /** By key. A runbook that is named and not loaded is there once, so that it is reported. */
  NavigableMap<String, Pair> all() {
    NavigableMap<String, Pair> all = new TreeMap<>();
    configuration
        .readiness()
        .ifPresent(settings ->
            ids(settings)
                .flatMap(id ->
                    places(id)
                        .filter(place ->
                            !place.isPlace()
                                || settings.targets().isEmpty()
                                || settings.targets().contains(place.name()))
                        .map(place -> new Pair(id, place)))
                .forEach(pair -> all.put(pair.key(), pair)));
    return all;
  }

  /**
   * The report before the first pair. Each file that is not loaded, such as for a group without
   * members, counts as a pair.
   */
  ReadinessReport opening(Instant night) {
    List<Diagnosis> files = runbooks.leftOut();
    ReadinessReport report =
        new ReadinessReport(night, all().size() + files.size(), 0, 0, 0, List.of());
    for (Diagnosis file : files) {
      report =
          report.plus(
              false,
              List.of(
                  new ReadinessReport.Obstacle(
                      file.part(),
                      Target.none().name(),
                      Bounded.line(file.text(), 300),
                      Optional.empty())));
    }
    return report;
  }

  private Stream<String> ids(ReadinessSettings settings) {
    return Stream.concat(
        settings.samples().stream().map(ReadinessSettings.Sample::runbook),
        settings.runbooks().isEmpty()
            ? runbooks.all().stream().map(runbook -> runbook.definition().id())
            : settings.runbooks().stream());
  }

  private Stream<Target> places(String id) {
    TargetLookup lookup = new TargetLookup(configuration);
    return switch (runbooks
        .find(id)
        .map(runbook -> runbook.definition().target())
        .orElse(TargetKind.NONE)) {
      case CLUSTER -> configuration.clusters().values().stream().map(lookup::of);
      case ACCOUNT -> configuration.accounts().values().stream().map(lookup::of);
      case NONE -> Stream.of(Target.none());
    };
  }

  /** Gates that nobody may pass, groups without members, and systems that are missing. */
  List<String> obstacles(PinnedRunbook runbook, Target target) {
    List<String> found = new ArrayList<>();
    List<PlanAnswer.PlannedGate> gates =
        new PlannedGates(configuration, targets)
            .of(runbook, target, ReadinessSettings.REQUESTER, Template::text);
    gates.stream()
        .filter(gate -> !gate.target().contains("${"))
        .flatMap(gate -> gate.nobodyText().stream())
        .forEach(why -> found.add(ErrorText.of(RunbookError.CONFIGURATION_INVALID, why, language)));
    // A group may stand anywhere: in a gate, a form, or the input of an action.
    String named = Json.write(List.of(runbook, gates, target));
    configuration.people().groups().values().stream()
        .filter(group -> group.members().isEmpty() && named.contains(Json.write(group.name())))
        .forEach(group -> found.add(Text.of("readiness.group.empty", group.name()).in(language)));
    try {
      targets.checkStart(runbook, target, Mode.EXECUTE);
    } catch (RunbookException e) {
      found.add(words(e));
    }
    return found;
  }

  String words(RunbookException e) {
    return ErrorText.of(e, language);
  }

  /**
   * The run of this night; empty where the runbook needs parameters and has no sample.
   *
   * @throws RunbookException {@code RUNBOOK_UNKNOWN}, {@code PARAMETER_INVALID}
   */
  Optional<RunStart> run(Pair pair, Instant night) {
    ReadinessSettings settings = configuration.readiness().orElseThrow();
    StartableRunbook runbook = runbooks.get(pair.runbook()).on(pair.target());
    Optional<ReadinessSettings.Sample> sample =
        settings.sample(pair.runbook(), pair.target().name());
    if (sample.isEmpty()
        && runbook.definition().parameters().stream().anyMatch(Parameter::required)) {
      return Optional.empty();
    }
    SortedMap<String, Object> given = new TreeMap<>();
    sample.ifPresent(one -> given.putAll(one.with()));
    var _ = runbook.parameters(given);
    return Optional.of(
        new RunStart(
            runbook,
            pair.target(),
            given,
            new Person(ReadinessSettings.REQUESTER, List.of()),
            settings.mode(),
            Text.of("readiness.reason").in(language),
            Optional.empty(),
            pair.cause(night),
            "",
            Optional.empty()));
  }
}
