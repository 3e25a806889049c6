package dev.tasuki.values.message;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeSet;

/**
 * Finds the keys of the sentences of shipped action contracts, whose released API takes strings.
 */
final class ContractTexts {
  private static final Map<String, String> KEYS = keysByWording();
  private static final List<String> WITH_A_VALUE =
      KEYS.keySet().stream().filter(wording -> wording.contains("{0}")).sorted().toList();

  private ContractTexts() {}

  static Optional<Text> find(String english) {
    for (String wording : WITH_A_VALUE) {
      int start = wording.indexOf("{0}");
      String after = wording.substring(start + "{0}".length());
      int end = english.length() - after.length();
      if (start < end && english.regionMatches(0, wording, 0, start) && english.endsWith(after)) {
        return Optional.ofNullable(KEYS.get(wording))
            .map(key -> Text.of(key, english.substring(start, end)));
      }
    }
    return Optional.ofNullable(KEYS.get(english)).map(Text::of);
  }

  private static Map<String, String> keysByWording() {
    Properties all = Bundles.read(Bundles.class, Bundles.FOLDER + "catalogue_en.properties");
    Map<String, String> keys = new HashMap<>();
    new TreeSet<>(all.stringPropertyNames()).forEach(key -> keys.put(all.getProperty(key), key));
    return keys;
  }
}
