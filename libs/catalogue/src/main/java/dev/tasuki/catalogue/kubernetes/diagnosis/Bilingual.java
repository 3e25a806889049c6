package dev.tasuki.catalogue.kubernetes.diagnosis;

import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.Locale;

/** A text in both languages, so that each translation of a runbook shows its own. */
@TypeName("kubernetes.Diagnose.Wording")
public record Bilingual(
    @Describe(value = "In English.", example = "Service/api selects no pod.") @Bounds(max = "1600")
        String en,
    @Describe(value = "In Japanese.", example = "Service/api に一致する Pod がありません。")
        @Bounds(max = "1600")
        String ja) {
  private static final int MOST = 1600;

  public static Bilingual of(Text text) {
    Text line = text.oneLine();
    return new Bilingual(
        ShortText.of(line.english(), MOST),
        ShortText.of(line.in(Locale.JAPANESE).replace("。 ", "。"), MOST));
  }

  public Bilingual followedBy(Text sentence) {
    Bilingual next = of(sentence);
    return new Bilingual(
        ShortText.of(en + " " + next.en(), MOST), ShortText.of(ja + next.ja(), MOST));
  }
}
