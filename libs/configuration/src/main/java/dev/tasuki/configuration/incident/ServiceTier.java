package dev.tasuki.configuration.incident;

import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How important a service of the catalogue is.
 *
 * @param number the lower, the more important
 */
public record ServiceTier(int number) {
  /** Where an entity says it, as JSON pointers; the first that is there counts. */
  public static final List<String> FIELDS =
      List.of("/metadata/annotations/tasuki~1tier", "/metadata/labels/tier", "/spec/tier");

  private static final Pattern WRITTEN =
      Pattern.compile("(?i)(?:(?:tier|t|ティア)[\\s\\p{Pd}−ー_.:]{0,3})?(\\d{1,2})");

  /** Of {@code tier-1}, {@code Tier 1}, {@code T1}, {@code 1} and the like, in any width. */
  public static Optional<ServiceTier> of(String text) {
    Matcher written = WRITTEN.matcher(Normalizer.normalize(text, Normalizer.Form.NFKC).strip());
    return written.matches()
        ? Optional.of(new ServiceTier(Integer.parseInt(written.group(1))))
        : Optional.empty();
  }
}
