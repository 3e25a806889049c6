package dev.tasuki.checks;

import static dev.tasuki.testing.MarkdownPage.CHECKOUT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** The files of the checkout, as Git sees them. */
final class Checkout {
  private Checkout() {}

  /** Those that match these pathspecs and are not ignored, committed or not. */
  static List<String> files(String... pathspecs) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of("git", "ls-files", "--cached", "--others", "--exclude-standard"));
    command.addAll(List.of(pathspecs));
    Process git =
        new ProcessBuilder(command).directory(CHECKOUT.toFile()).redirectErrorStream(true).start();
    String listed = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(git.waitFor()).as(listed).isZero();
    return listed.lines().filter(file -> Files.isRegularFile(CHECKOUT.resolve(file))).toList();
  }
}
