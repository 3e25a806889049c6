package dev.tasuki.configuration.runner;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Refuses a reading identity that tasuki.yml itself shows to be able to make changes: root, or a
 * user or service account that changing scripts use in the same place, through any runner.
 */
final class ReadingIdentities {
  private record Declared(String runner, RunnerIdentity identity, Place place) {}

  private final List<Declared> readers = new ArrayList<>();

  void add(String runner, RunnerIdentity identity, Place place) {
    if (identity.reads()) {
      readers.add(new Declared(runner, identity, place));
    }
  }

  void checkSeparate(Map<String, Runner> runners, Binder in) {
    for (Declared reader : readers) {
      whyNotSeparate(
              reader.identity(),
              Objects.requireNonNull(runners.get(reader.runner())),
              runners.values())
          .ifPresent(why -> in.refuse(reader.place(), why, Text.of("runner.reader.hint")));
    }
  }

  private static Optional<Text> whyNotSeparate(
      RunnerIdentity reader, Runner own, Collection<Runner> all) {
    String principal = reader.principal();
    if (principal.equals("root") && !(own.place() instanceof JobRunner)) {
      return Optional.of(Text.of("runner.reader.root", reader.name()));
    }
    for (Runner runner : all) {
      for (RunnerIdentity other : runner.identities().values()) {
        if (!other.reads() && uses(other, principal) && sharePlace(own, runner)) {
          return Optional.of(
              Text.of(
                  "runner.reader.shared", reader.name(), principal, other.name(), runner.name()));
        }
      }
    }
    return Optional.empty();
  }

  /** The user who logs in counts too, because that user can run sudo. */
  private static boolean uses(RunnerIdentity identity, String principal) {
    return identity.principal().equals(principal)
        || identity.login().filter(login -> login.user().equals(principal)).isPresent();
  }

  private static boolean sharePlace(Runner one, Runner other) {
    return one.equals(other) || !Collections.disjoint(places(one), places(other));
  }

  private static List<String> places(Runner runner) {
    return switch (runner.place()) {
      case JobRunner job ->
          job.hasApplicationIdentity() ? List.of() : inTargets(runner, job.namespace()).toList();
      case PodRunner _, LocalRunner _, UserSshRunner _ -> List.of();
      case SsmRunner ssm ->
          Stream.concat(ssm.instances().stream(), tagged(runner, ssm.ec2Tags())).toList();
      case SshRunner ssh ->
          Stream.concat(
                  ssh.hosts().stream().map(host -> host.address() + ":" + host.port()),
                  tagged(runner, ssh.ec2Tags()))
              .toList();
    };
  }

  private static Stream<String> tagged(Runner runner, SortedMap<String, String> tags) {
    return tags.isEmpty() ? Stream.empty() : inTargets(runner, tags.toString());
  }

  private static Stream<String> inTargets(Runner runner, String place) {
    return runner.targets().stream().map(target -> target + "/" + place);
  }
}
