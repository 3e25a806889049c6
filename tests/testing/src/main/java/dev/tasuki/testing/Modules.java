package dev.tasuki.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The modules of the checkout. */
public final class Modules {
  private Modules() {}

  /** Their folders, in the order of the root POM. */
  public static List<Path> folders() {
    try {
      return Pattern.compile("<module>(.+)</module>")
          .matcher(Files.readString(MarkdownPage.CHECKOUT.resolve("pom.xml")))
          .results()
          .map(module -> MarkdownPage.CHECKOUT.resolve(module.group(1)))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static Path folder(String name) {
    return folders().stream().filter(folder -> folder.endsWith(name)).findFirst().orElseThrow();
  }
}
