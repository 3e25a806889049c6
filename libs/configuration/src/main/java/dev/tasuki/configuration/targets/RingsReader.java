package dev.tasuki.configuration.targets;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.CrossReferences.Kind;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/** Reads {@code rings}, and works out which accounts and clusters each wave has. */
public final class RingsReader {
  private static final ValueForm<Integer> AT_MOST =
      ValueForms.number(2, 1, 20, Text.of("noun.target-count"), Text.of("write.range", 1, 20));
  private static final ValueForm<String> BEGINNING =
      (value, in) ->
          value.text().isBlank() || value.text().contains("*")
              ? in.isNo(value, Text.of("noun.name-prefix"), Text.of("ring.name-prefix.hint"))
              : Optional.of(value.text());
  private static final Duration LONGEST_SOAK = Duration.ofDays(400);

  private final SortedMap<String, Account> accounts;
  private final SortedMap<String, ClusterSettings> clusters;
  private final SortedMap<String, String> units;

  /**
   * Of these targets.
   *
   * @param units account → its organizational unit
   */
  public RingsReader(
      SortedMap<String, Account> accounts,
      SortedMap<String, ClusterSettings> clusters,
      SortedMap<String, String> units) {
    this.accounts = accounts;
    this.clusters = clusters;
    this.units = units;
  }

  public SortedMap<String, Ring> rings(Binder root) {
    return root.named(
        "rings", Text.of("noun.ring"), name -> Text.of("subject.ring", name), this::ring);
  }

  private Ring ring(String name, Binder in) {
    if (in.references().declared(Kind.TARGET, name) || name.equals("none")) {
      in.refuse(
          in.yaml().place(), Text.of("ring.name-taken", name), Text.of("target.name-taken.hint"));
    }
    List<String> except = in.values("except", ValueForms.declared(Kind.TARGET));
    Optional<String> organization = in.value("organization", ValueForms.declared(Kind.ACCOUNT));
    RingMembers members = new RingMembers(accounts.values(), clusters.values(), except);
    List<Ring.Wave> waves =
        in.list("waves", Text.of("noun.wave"), wave -> wave(wave, members, in.has("organization")));
    if (waves.isEmpty()) {
      in.refuse(in.yaml().place(), Text.of("ring.empty", name), Text.of("ring.empty.hint"));
    }
    return new Ring(
        name,
        waves,
        in.yaml().bool("watch").orElse(true),
        in.values("ignore", BEGINNING),
        except,
        organization);
  }

  private Ring.Wave wave(Binder in, RingMembers members, boolean unitsOfAws) {
    Ring.Selection selection =
        new Ring.Selection(
            in.values("targets", ValueForms.declared(Kind.TARGET)),
            unitsOfAws ? in.texts("units") : in.values("units", this::unit),
            in.texts("environments"),
            !in.has("targets") && !in.has("units"));
    List<String> names =
        unitsOfAws
            ? members.candidates(selection, (account, _) -> !account.isEmpty())
            : members.take(selection, this::isInUnit);
    if (names.isEmpty()) {
      in.refuse(in.yaml().place(), Text.of("ring.wave-empty"), Text.of("ring.wave-empty.hint"));
    }
    Optional<Duration> soak = in.yaml().duration("soak").filter(Duration::isPositive);
    if (soak.filter(time -> time.compareTo(LONGEST_SOAK) > 0).isPresent()) {
      in.refuse("soak", Text.of("ring.soak-too-long"), Text.of("ring.soak-too-long.hint"));
    }
    return new Ring.Wave(names, in.value("at-most", AT_MOST).orElse(1), soak, selection);
  }

  private boolean isInUnit(String account, String unit) {
    return (units.getOrDefault(account, "") + "/").startsWith(unit + "/");
  }

  private Optional<String> unit(Scalar value, Binder in) {
    if (!value.text().isEmpty()
        && accounts.keySet().stream().anyMatch(account -> isInUnit(account, value.text()))) {
      return Optional.of(value.text());
    }
    Set<String> known = new TreeSet<>(units.values());
    known.remove("");
    in.refuse(
        value.place(),
        Text.of("ring.unit-unknown", value.text()),
        known.isEmpty()
            ? Text.of("ring.unit-unknown.hint")
            : Text.of("environment.empty.hint", String.join(", ", known)));
    return Optional.empty();
  }
}
