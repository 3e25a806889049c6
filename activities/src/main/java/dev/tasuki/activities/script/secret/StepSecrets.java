package dev.tasuki.activities.script.secret;

import dev.tasuki.catalogue.answer.Masks;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The secrets of one step. A missing secret keeps a script from starting, but it must not keep a
 * worker from attaching to one that has started, so only {@link #values} reports it.
 */
public final class StepSecrets {
  public static final StepSecrets NONE = new StepSecrets(Map.of(), Optional.empty());

  private final SortedMap<String, String> values;
  private final Optional<RuntimeException> failure;
  private final SecretMask mask;

  public StepSecrets(Map<String, String> values, Optional<RuntimeException> failure) {
    this.values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    this.failure = failure;
    this.mask = new SecretMask(values.values());
  }

  /** The value of each variable. Throws the reason if one could not be read. */
  public SortedMap<String, String> values() {
    if (failure.isPresent()) {
      throw failure.get();
    }
    return values;
  }

  public boolean isComplete() {
    return failure.isEmpty();
  }

  public SecretMask mask() {
    return mask;
  }

  /** Masks these secrets and any other credential in outside text, such as a host's error. */
  public String masked(String text) {
    return Masks.over(mask.over(text));
  }
}
