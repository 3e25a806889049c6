package dev.tasuki.cli.customise;

import dev.tasuki.values.message.Messages;
import java.util.Locale;

/** The messages of the commands that customise and copy runbooks. */
public final class CustomiseTexts {
  private CustomiseTexts() {}

  public static Messages in(Locale language) {
    return Messages.of(CustomiseTexts.class, language);
  }
}
