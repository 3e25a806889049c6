package dev.tasuki.diagnosis;

import dev.tasuki.diagnosis.path.Entrances;
import dev.tasuki.diagnosis.path.Routes;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.snapshot.ApiEvent;
import dev.tasuki.diagnosis.snapshot.CustomResource;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says which kinds of custom resource a snapshot needs. */
final class CustomResourceReads {
  private static final int KINDS = 40;

  /** These act on a workload that shows no trace of them. */
  private static final Set<String> REFERRING = Set.of("Rollout", "Canary", "ScaledObject");

  private static final Pattern SCHEDULE = Pattern.compile(".*(Cron|Schedule).*");

  private CustomResourceReads() {}

  static List<Read> of(Situation situation) {
    List<Read> reads = new ArrayList<>(Routes.reads(situation.namespace()));
    reads.addAll(new Entrances(situation).reads());
    reads.add(new Read.CustomKinds());
    Set<String> keys = reads.stream().map(Read::key).collect(Collectors.toSet());
    Set<String> mentioned = mentionedKinds(situation);
    boolean whole = situation.isOfWholeNamespace();
    // Any kind may have taken over a workload that has no replicas.
    boolean all =
        whole || situation.subject().workloads().stream().anyMatch(Workload::isScaledToZero);
    Predicate<String> likely =
        kind ->
            mentioned.contains(kind)
                || REFERRING.contains(kind)
                || (whole && SCHEDULE.matcher(kind).matches());
    situation
        .cluster()
        .all(Read.CustomKinds.KIND)
        .filter(kind ->
            likely.test(kind.text("/name")) || (all && kind.at("/hasStatus").asBoolean(true)))
        .map(kind ->
            new Read.Custom(
                kind.text("/group"),
                kind.text("/version"),
                kind.text("/plural"),
                kind.text("/name"),
                situation.namespace()))
        .filter(read -> !keys.contains(read.key()))
        .sorted(Comparator.comparing(read -> !likely.test(read.name())))
        .limit(KINDS)
        .forEach(reads::add);
    return reads;
  }

  /** The kinds that own a workload or its controller, and those that events tell of. */
  private static Set<String> mentionedKinds(Situation situation) {
    Stream<String> owners =
        (situation.isOfWholeNamespace() ? situation.workloads() : situation.examined())
            .stream()
                .flatMap(one ->
                    Stream.concat(
                        Stream.of(one.resource()),
                        situation.controllers().of(one).map(CustomResource::resource)))
                .map(one -> one.inferred() ? one.id() : one.owner());
    Stream<String> ofEvents =
        situation
            .cluster()
            .events(situation.namespace())
            .filter(event -> event.isWarning() || situation.isOfWholeNamespace())
            .map(ApiEvent::object);
    return Stream.concat(owners, ofEvents)
        .map(id -> id.split("/", 2)[0])
        .collect(Collectors.toSet());
  }
}
