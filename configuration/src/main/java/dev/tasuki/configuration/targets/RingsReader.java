package dev.tasuki.configuration.targets;

import dev.tasuki.configuration.Binder;
import dev.tasuki.configuration.CrossReferences.Kind;
import dev.tasuki.configuration.TasukiConfiguration.Account;
import dev.tasuki.configuration.TasukiConfiguration.Cluster;
import dev.tasuki.configuration.ValueForm;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/** Reads {@code rings}, and works out which accounts and clusters each wave has. */
public final class RingsReader {
  private static final ValueForm<Integer> AT_MOST =
      ValueForm.number(2, 1, 20, "number of targets", "write a number from 1 to 20");
  private static final ValueForm<String> BEGINNING =
      (value, in) ->
          value.text().isBlank() || value.text().contains("*")
              ? in.isNo(value, "beginning of a name", "write how the name begins, without *")
              : Optional.of(value.text());
  private static final Duration LONGEST_SOAK = Duration.ofDays(400);

  private final List<Member> members = new ArrayList<>();

  /** An account or a cluster; {@code unit} is that of the account, and empty without one. */
  private record Member(String name, String account, String unit, String environment) {
    boolean isOrIsIn(String target) {
      return name.equals(target) || account.equals(target);
    }

    boolean isBelow(String path) {
      return (unit + "/").startsWith(path + "/");
    }
  }

  /**
   * Of these targets.
   *
   * @param units account → its organizational unit
   */
  public RingsReader(
      SortedMap<String, Account> accounts,
      SortedMap<String, Cluster> clusters,
      SortedMap<String, String> units) {
    for (Account account : accounts.values()) {
      String name = account.name();
      members.add(new Member(name, name, units.getOrDefault(name, ""), account.environment()));
    }
    for (Cluster cluster : clusters.values()) {
      String unit = units.getOrDefault(cluster.account(), "");
      members.add(new Member(cluster.name(), cluster.account(), unit, cluster.environment()));
    }
  }

  public SortedMap<String, Ring> rings(Binder root) {
    return root.named("rings", "a ring", "the ring ", this::ring);
  }

  private Ring ring(String name, Binder in) {
    if (in.references().declared(Kind.TARGET, name) || name.equals("none")) {
      in.refuse(
          in.yaml().place(),
          "\"%s\" is the name of a target as well".formatted(name),
          "a target's name stands for one thing; rename one of the two");
    }
    Set<String> taken = new HashSet<>();
    for (String target : in.values("except", Kind.TARGET)) {
      members.stream().filter(one -> one.isOrIsIn(target)).forEach(one -> taken.add(one.name()));
    }
    List<Ring.Wave> waves = in.list("waves", "a wave", wave -> wave(wave, taken));
    if (waves.isEmpty()) {
      in.refuse(
          in.yaml().place(),
          "the ring %s has no wave".formatted(name),
          "list them under \"waves\", the first one first");
    }
    return new Ring(
        name, waves, in.yaml().bool("watch").orElse(true), in.values("ignore", BEGINNING));
  }

  private Ring.Wave wave(Binder in, Set<String> taken) {
    SequencedSet<Member> chosen = new LinkedHashSet<>();
    for (String target : in.values("targets", Kind.TARGET)) {
      members.stream().filter(one -> one.isOrIsIn(target)).forEach(chosen::add);
    }
    for (String unit : in.values("units", this::unit)) {
      members.stream().filter(one -> one.isBelow(unit)).forEach(chosen::add);
    }
    List<String> environments = in.texts("environments");
    if (!environments.isEmpty()) {
      if (!in.has("targets") && !in.has("units")) {
        chosen.addAll(members);
      }
      chosen.removeIf(one -> !environments.contains(one.environment()));
    }
    List<String> names =
        chosen.stream().map(Member::name).filter(name -> !taken.contains(name)).toList();
    taken.addAll(names);
    if (names.isEmpty()) {
      in.refuse(
          in.yaml().place(),
          "this wave has no account or cluster of its own",
          "choose some with \"targets\", \"units\" or \"environments\"; those of an earlier wave or of \"except\" do not count");
    }
    Optional<Duration> soak = in.yaml().duration("soak").filter(Duration::isPositive);
    if (soak.filter(time -> time.compareTo(LONGEST_SOAK) > 0).isPresent()) {
      in.refuse("soak", "\"soak\" is longer than 400 days", "write a shorter time");
    }
    return new Ring.Wave(names, in.value("at-most", AT_MOST).orElse(1), soak);
  }

  private Optional<String> unit(Scalar value, Binder in) {
    if (!value.text().isEmpty() && members.stream().anyMatch(one -> one.isBelow(value.text()))) {
      return Optional.of(value.text());
    }
    Set<String> known = new TreeSet<>(members.stream().map(Member::unit).toList());
    known.remove("");
    in.refuse(
        value.place(),
        "no account is in the organizational unit \"%s\"".formatted(value.text()),
        known.isEmpty()
            ? "give each account its \"unit\""
            : "they are in: " + String.join(", ", known));
    return Optional.empty();
  }
}
