package dev.tasuki.activities.gitops.render.files;

import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.values.message.Text;
import java.util.Arrays;

/** Says why something is not rendered, in a sentence that quotes outside text. */
public final class WhyNot {
  private static final int LONGEST = 200;

  private WhyNot() {}

  /** The quoted texts are masked and cut short. */
  public static NotRendered of(String key, String... quoted) {
    Object[] shown =
        Arrays.stream(quoted)
            .map(text -> Text.literal(Masks.over(text)).oneLine().cut(LONGEST))
            .toArray();
    return new NotRendered(Text.of(key, shown));
  }
}
