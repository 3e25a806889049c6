package dev.tasuki.configuration.targets;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.BiPredicate;

/**
 * Hands the accounts and clusters out to the waves of one ring, each to the first that selects it.
 */
public final class RingMembers {
  private final List<Member> left = new ArrayList<>();

  private record Member(String name, String account, String environment) {
    boolean isOrIsIn(String target) {
      return name.equals(target) || account.equals(target);
    }
  }

  public RingMembers(
      Collection<Account> accounts, Collection<ClusterSettings> clusters, List<String> except) {
    accounts.forEach(one -> left.add(new Member(one.name(), one.name(), one.environment())));
    clusters.forEach(one -> left.add(new Member(one.name(), one.account(), one.environment())));
    left.removeIf(one -> except.stream().anyMatch(one::isOrIsIn));
  }

  /** The targets of the next wave. {@code isInUnit} gets the name of an account, and a unit. */
  public List<String> take(Ring.Selection selection, BiPredicate<String, String> isInUnit) {
    List<String> names = candidates(selection, isInUnit);
    left.removeIf(one -> names.contains(one.name()));
    return names;
  }

  /** The same, which later waves may still select. */
  List<String> candidates(Ring.Selection selection, BiPredicate<String, String> isInUnit) {
    SequencedSet<Member> chosen = new LinkedHashSet<>();
    for (String target : selection.targets()) {
      left.stream().filter(one -> one.isOrIsIn(target)).forEach(chosen::add);
    }
    for (String unit : selection.units()) {
      left.stream().filter(one -> isInUnit.test(one.account(), unit)).forEach(chosen::add);
    }
    if (!selection.environments().isEmpty()) {
      if (selection.fromAll()) {
        chosen.addAll(left);
      }
      chosen.removeIf(one -> !selection.environments().contains(one.environment()));
    }
    return chosen.stream().map(Member::name).toList();
  }
}
