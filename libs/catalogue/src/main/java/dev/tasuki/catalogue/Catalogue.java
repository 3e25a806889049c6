package dev.tasuki.catalogue;

import dev.tasuki.values.problem.Problem;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The actions that runbooks may call, by name. */
public final class Catalogue {
  private final SortedMap<String, ActionContract<?, ?>> byName;
  private final Refused refused;

  /**
   * What is wrong with the plug-ins and workflows that were left out.
   *
   * @param byAction those of the problems whose action is known, which that of a damaged jar is not
   * @param folder where plug-ins were looked for
   */
  public record Refused(
      List<Problem> problems, Map<String, Problem> byAction, Optional<Path> folder) {
    public Refused {
      problems = List.copyOf(problems);
      byAction = Map.copyOf(byAction);
    }
  }

  private Catalogue(SortedMap<String, ActionContract<?, ?>> byName, Refused refused) {
    this.refused = refused;
    this.byName = Collections.unmodifiableSortedMap(byName);
  }

  /**
   * The given contracts.
   *
   * @throws IllegalArgumentException when two contracts have one name
   */
  public static Catalogue of(List<ActionContract<?, ?>> contracts) {
    SortedMap<String, ActionContract<?, ?>> byName = new TreeMap<>();
    for (ActionContract<?, ?> contract : contracts) {
      if (byName.put(contract.name(), contract) != null) {
        throw new IllegalArgumentException("two contracts are named " + contract.name());
      }
    }
    return new Catalogue(byName, new Refused(List.of(), Map.of(), Optional.empty()));
  }

  /** The same with this contract in the place of the one of its name. */
  public Catalogue with(ActionContract<?, ?> contract) {
    SortedMap<String, ActionContract<?, ?>> changed = new TreeMap<>(byName);
    changed.put(contract.name(), contract);
    return new Catalogue(changed, refused);
  }

  public Catalogue withRefused(Refused other) {
    return new Catalogue(byName, other);
  }

  public Refused refused() {
    return refused;
  }

  public Optional<ActionContract<?, ?>> find(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  /** By name. */
  public Collection<ActionContract<?, ?>> all() {
    return byName.values();
  }
}
