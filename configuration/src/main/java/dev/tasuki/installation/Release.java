package dev.tasuki.installation;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Which release this is, such as {@code 1.2.0}; the build writes it down. */
public final class Release {
  public static final String VERSION = text(Release.class, "version.txt");

  private Release() {}

  /** A line that the build left beside a class. */
  public static String text(Class<?> beside, String name) {
    try (InputStream file = beside.getResourceAsStream(name)) {
      if (file == null) {
        throw new IllegalStateException(
            "\"" + name + "\" is missing beside " + beside.getName() + "; build with Maven");
      }
      return new String(file.readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + name, e);
    }
  }
}
