package dev.tasuki.catalogue.script;

import com.google.common.math.LongMath;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a {@link Preview} states about its change, for those who show it or judge it. */
public record PreviewFacts(Preview preview) {
  private static final int NAMED_IN_A_LINE = 2;

  /** The preview among a step's inputs; empty if it has none, or if that is not known yet. */
  public static Optional<PreviewFacts> of(String action, Map<String, ?> input) {
    return isGiven(action, input) ? of(input.get(RunScript.PREVIEW)) : Optional.empty();
  }

  /** Empty for any value but a whole preview. */
  public static Optional<PreviewFacts> of(@Nullable Object value) {
    if (!(value instanceof Map<?, ?> fields)
        || !Stream.of("summary", "text", "whole")
            .allMatch(it -> fields.get(it) instanceof String)) {
      return Optional.empty();
    }
    try {
      return Optional.of(new PreviewFacts(Json.convert(fields, Preview.class)));
    } catch (IllegalArgumentException partlyUnknown) {
      return Optional.empty();
    }
  }

  public static boolean isGiven(String action, Map<String, ?> input) {
    return ScriptRules.applyTo(action) && input.get(RunScript.PREVIEW) != null;
  }

  /** How many things are known to be destroyed or replaced, by its count or by their names. */
  public long leastLost() {
    return Math.max(preview.destroyed().orElse(0L), preview.losses().size() + preview.moreLosses());
  }

  public boolean destroys() {
    return leastLost() > 0;
  }

  /** Whether it says neither that something is destroyed, nor that nothing is. */
  public boolean isSilentOnLosses() {
    return preview.destroyed().isEmpty() && !destroys() && !preview.nothing();
  }

  /** A negative number is no count. */
  public boolean hasAllCounts() {
    return Stream.of(preview.added(), preview.changed(), preview.destroyed())
        .allMatch(count -> count.orElse(-1L) >= 0);
  }

  /** As far as those counts are known. */
  public long addedOrChanged() {
    return LongMath.saturatedAdd(preview.added().orElse(0L), preview.changed().orElse(0L));
  }

  /** The counts that are known; empty if none is. */
  public Text counts() {
    List<Text> known = new ArrayList<>();
    preview.added().ifPresent(count -> known.add(Text.of("previewed.added", count)));
    preview.changed().ifPresent(count -> known.add(Text.of("previewed.changed", count)));
    preview.destroyed().ifPresent(count -> known.add(Text.of("previewed.destroyed", count)));
    return known.stream()
        .reduce((one, next) -> Text.of("previewed.and", one, next))
        .orElse(Text.EMPTY);
  }

  /** One line, which begins with what is destroyed. */
  public Text inWords() {
    List<Text> parts = new ArrayList<>();
    if (!preview.losses().isEmpty()) {
      List<String> named = preview.losses().stream().limit(NAMED_IN_A_LINE).toList();
      long more = leastLost() - named.size();
      Text names = ShortList.inWords(named, NAMED_IN_A_LINE);
      parts.add(
          Text.of(
              "previewed.loses",
              more == 0 ? names : Text.join(" ", names, Text.of("list.and-more", more))));
    }
    if (preview.nothing()) {
      parts.add(Text.of("previewed.nothing"));
    } else {
      parts.add(counts().isEmpty() ? Text.literal(preview.summary()) : counts());
    }
    if (isSilentOnLosses()) {
      parts.add(Text.of("previewed.silent"));
    }
    if (preview.forecast()) {
      parts.add(Text.of("previewed.forecast"));
    }
    return Text.join("; ", parts.stream().filter(part -> !part.isEmpty()).toList());
  }

  /** Whether {@link #differenceFrom} has made this text. */
  public static boolean isDifference(Text text) {
    return Stream.of("previewed.renewed", "previewed.differs")
        .anyMatch(key -> text.argumentOf(key, 0).isPresent());
  }

  /** How it differs from the earlier preview of this step. */
  public Text differenceFrom(PreviewFacts earlier, String step) {
    return inWords().equals(earlier.inWords())
        ? Text.of("previewed.renewed", step)
        : Text.of("previewed.differs", step, earlier.inWords(), inWords());
  }
}
