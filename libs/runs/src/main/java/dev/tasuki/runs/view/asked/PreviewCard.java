package dev.tasuki.runs.view.asked;

import dev.tasuki.catalogue.script.Preview;
import dev.tasuki.catalogue.script.PreviewFacts;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.FileReference;
import dev.tasuki.values.type.VisibleText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The preview of one step in one language, apart from {@link Losses}. Invisible characters are
 * spelled out, and nothing else is escaped.
 *
 * @param caution why the change may do more than is shown
 * @param facts its summary and its counts
 * @param truncated whether {@code lines} are only the beginning of its text
 * @param whole the digest of the run's file that has all of the text, in hexadecimal digits
 */
public record PreviewCard(
    String title,
    List<String> caution,
    List<String> facts,
    List<DiffLine> lines,
    boolean truncated,
    Optional<String> whole) {

  static PreviewCard of(String title, PreviewFacts change, Locale language) {
    Preview preview = change.preview();
    List<String> caution = new ArrayList<>();
    if (preview.forecast()) {
      caution.add(Text.of("asked.preview.forecast").in(language));
    }
    if (change.isSilentOnLosses()) {
      caution.add(Text.of("asked.preview.silent").in(language));
    }
    String summary = VisibleText.ofCode(preview.summary());
    String counts = change.counts().in(language);
    List<String> facts = new ArrayList<>(List.of(summary, summary.contains(counts) ? "" : counts));
    facts.removeIf(String::isBlank);
    if (preview.nothing()) {
      facts.add(Text.of("asked.preview.nothing").in(language));
    }
    return new PreviewCard(
        title,
        List.copyOf(caution),
        List.copyOf(facts),
        DiffLine.of(preview.text()),
        preview.truncated(),
        FileReference.parse(preview.whole()).map(it -> it.digest().replaceFirst(".*:", "")));
  }

  /** The same with the content of the file {@link #whole}. */
  public PreviewCard withWhole(String text) {
    return new PreviewCard(title, caution, facts, DiffLine.of(text), false, whole);
  }

  /** All but the text, in one line. */
  public String plain() {
    List<String> parts = new ArrayList<>(List.of(title));
    parts.addAll(caution);
    parts.addAll(facts);
    return String.join(" · ", parts);
  }
}
