package dev.tasuki.runs.standing;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a standing approval covers.
 *
 * @param definition the digest of the pinned runbook, with its scripts, blocks and children
 * @param startedBy {@code schedule:RUNBOOK} or {@code alert:INTEGRATION}
 * @param alerts the names of the alerts that may start it
 * @param parameters a bound for each parameter of the runbook
 * @param inputs bounds for the inputs of these names, in every change under a gate
 * @param bindings digests of the target, runners and plug-ins, by names such as {@code runner web}
 * @param gates the kinds of gates that it passes, each of whose quorums must grant it
 * @param losses the words of each {@link Loss} that is accepted
 * @param mostObjects how many objects one run, with its children, may change
 * @param usesPerDay how many runs may use it within any 24 hours
 * @param bound where its changes go, and the files that its scripts call; absent if release 0.6.0
 *     has stored it
 */
public record StandingTerms(
    String runbook,
    String definition,
    String target,
    String startedBy,
    ValueBound alerts,
    SortedMap<String, ValueBound> parameters,
    SortedMap<String, ValueBound> inputs,
    SortedMap<String, String> bindings,
    Risk risk,
    List<GateKind> gates,
    List<String> losses,
    int mostObjects,
    int usesPerDay,
    Instant until,
    Optional<List<BoundPart>> bound) {
  public static final String BY_SCHEDULE = "schedule:";
  public static final String BY_ALERT = "alert:";

  /** The risk of a change, and the approvers that its gate names beyond the policy. */
  public record GateKind(Risk risk, List<String> approvers) {}

  public StandingTerms {
    parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
    inputs = Collections.unmodifiableSortedMap(new TreeMap<>(inputs));
    bindings = Collections.unmodifiableSortedMap(new TreeMap<>(bindings));
    gates = List.copyOf(gates);
    losses = List.copyOf(losses);
  }

  /** The same terms, with what a worker has found. */
  public StandingTerms binding(List<BoundPart> parts) {
    return new StandingTerms(
        runbook,
        definition,
        target,
        startedBy,
        alerts,
        parameters,
        inputs,
        bindings,
        risk,
        gates,
        losses,
        mostObjects,
        usesPerDay,
        until,
        Optional.of(parts));
  }

  /** Whether a schedule or an alert has started the run, without any person or agent. */
  public static boolean isUnattended(StartRecord start) {
    return Stream.of(BY_SCHEDULE, BY_ALERT).anyMatch(start.requester().name()::startsWith)
        && start.agent().isEmpty()
        && start.origin().isEmpty();
  }

  /** What a renewal always shares with the standing approval that it renews. */
  public List<String> place() {
    return List.of(runbook, target, startedBy);
  }

  boolean sharesAStartWith(StandingTerms other) {
    return definition.equals(other.definition)
        && alerts.overlaps(other.alerts)
        && parameters.entrySet().stream()
            .allMatch(it ->
                it.getValue().overlaps(other.parameters.getOrDefault(it.getKey(), it.getValue())));
  }

  /** The bound that the signed start of a run does not keep, if any. */
  public Optional<Text> whyOutside(StartRecord start) {
    if (!isUnattended(start) || !start.requester().name().equals(startedBy)) {
      return Optional.of(Text.of("standing.outside.sender", start.accountable().name(), startedBy));
    }
    if (!start.target().name().equals(target)) {
      return Optional.of(Text.of("standing.outside.target", start.target().name(), target));
    }
    if (!start.definitionDigest().equals(definition)) {
      return Optional.of(Text.of("standing.outside.edited"));
    }
    if (start.occasion().filter(it -> it.drill() || it.restrictedTo().isPresent()).isPresent()) {
      return Optional.of(Text.of("standing.outside.occasion"));
    }
    return outside("alert", alerts, start.alert().map(AlertOrigin::name))
        .findFirst()
        .or(() -> whyOutside(start.parameters()));
  }

  /** The bound that the parameters of a start do not keep, if any. */
  public Optional<Text> whyOutside(Map<String, Object> values) {
    return parameters.entrySet().stream()
        .flatMap(
            it -> outside(it.getKey(), it.getValue(), Optional.ofNullable(values.get(it.getKey()))))
        .findFirst();
  }

  /** The bound that a change does not keep, if any. */
  public Optional<Text> whyOutside(BoundedChange change) {
    if (change.risk() == Risk.IRREVERSIBLE || !risk.atLeast(change.risk())) {
      return Optional.of(
          Text.of("standing.outside.risk", change.path(), change.risk().word(), risk.word()));
    }
    if (!change.target().equals(target) && !change.target().equals(Target.none().name())) {
      return Optional.of(Text.of("standing.outside.target", change.target(), target));
    }
    Optional<String> runner =
        change.runner().filter(name -> !bindings.containsKey("runner " + name));
    if (runner.isPresent()) {
      return Optional.of(Text.of("standing.outside.runner", runner.get()));
    }
    return Stream.concat(
            inputs.entrySet().stream()
                .filter(it -> change.isBoundBy(it.getKey()))
                .flatMap(it ->
                    outside(
                        it.getKey(),
                        it.getValue(),
                        Optional.ofNullable(change.input().get(it.getKey())))),
            Stream.of(Loss.values())
                .filter(loss -> change.loses(loss) && !losses.contains(loss.word()))
                .map(loss -> Text.of("standing.outside.loss", change.path(), loss.inWords())))
        .findFirst()
        .or(change::whyPreviewAsks);
  }

  private static Stream<Text> outside(String name, ValueBound bound, Optional<?> value) {
    return bound.allows(value)
        ? Stream.empty()
        : Stream.of(
            Text.of(
                "standing.outside.value",
                name,
                ValueBound.exactly(value).inWords().cut(100),
                bound.inWords().cut(200)));
  }
}
