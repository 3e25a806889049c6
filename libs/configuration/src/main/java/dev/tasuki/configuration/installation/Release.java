package dev.tasuki.configuration.installation;

import dev.tasuki.values.message.ResourceText;

/** Which release this is, such as {@code 1.2.0}; the build writes it down. */
public final class Release {
  public static final String VERSION = text(Release.class, "version.txt");

  private Release() {}

  /** A line that the build left beside a class. */
  public static String text(Class<?> beside, String name) {
    return ResourceText.of(beside, name).strip();
  }
}
