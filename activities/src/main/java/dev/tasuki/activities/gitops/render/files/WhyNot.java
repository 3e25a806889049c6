package dev.tasuki.activities.gitops.render.files;

import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.values.message.Text;

/** Says why something is not rendered, in a sentence that quotes outside text. */
public final class WhyNot {
  private static final int LONGEST = 200;

  private WhyNot() {}

  /** The quoted texts are masked and cut short. */
  public static NotRendered of(Text sentence) {
    return new NotRendered(
        sentence.edited(
            (_, _, quoted) -> Text.literal(Masks.over(quoted.english())).oneLine().cut(LONGEST)));
  }
}
