package dev.tasuki.catalogue;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Where the variants of an action come from: a list, unless they are too many to make them all. */
@FunctionalInterface
public interface VariantSource {
  /** Those that pages and tests go through. */
  List<Variant> listed();

  /** The schema of a contract that is declared as data, and has no records to derive it from. */
  default Optional<ContractSchema> schema() {
    return Optional.empty();
  }

  /** The values that an input may have beside these. */
  default List<String> values(String input, SortedMap<String, String> beside) {
    return listed().stream()
        .map(Variant::when)
        .filter(when -> when.entrySet().containsAll(beside.entrySet()))
        .map(when -> when.getOrDefault(input, ""))
        .distinct()
        .toList();
  }

  /** Whether nobody knows here which values the input may have. */
  default boolean takesAny(String input) {
    return false;
  }

  /** How to find the values beside these, where they are too many for a message. */
  default Optional<String> lookUp(SortedMap<String, String> beside) {
    return Optional.empty();
  }

  /** Why the action does not do this, although each of the {@link #values} is known. */
  default Optional<String> refusal(SortedMap<String, String> chosen) {
    return Optional.empty();
  }

  /** For one of the {@link #values} of each input that decides. */
  default Variant variant(SortedMap<String, String> chosen) {
    return listed().stream().filter(one -> one.when().equals(chosen)).findFirst().orElseThrow();
  }
}
