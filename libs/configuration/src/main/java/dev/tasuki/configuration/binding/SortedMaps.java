package dev.tasuki.configuration.binding;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** Makes the unmodifiable copies that the records of the configuration keep. */
public final class SortedMaps {
  private SortedMaps() {}

  public static <V> SortedMap<String, V> copyOf(SortedMap<String, V> map) {
    return Collections.unmodifiableSortedMap(new TreeMap<>(map));
  }
}
