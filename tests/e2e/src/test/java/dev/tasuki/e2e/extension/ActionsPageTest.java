package dev.tasuki.e2e.extension;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.testing.MarkdownPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The page shows whole files of the example, which {@link ExtensionsIT} builds and runs. */
final class ActionsPageTest {
  @ParameterizedTest
  @ValueSource(strings = {"java", "yaml"})
  void eachBlockIsAFileOfTheExampleWithoutItsImports(String language) throws IOException {
    List<String> sources = new ArrayList<>();
    try (Stream<Path> files = Files.walk(MarkdownPage.CHECKOUT.resolve("examples/plugin"))) {
      for (Path file : files.filter(one -> one.toString().matches(".*\\.(java|ya?ml)")).toList()) {
        sources.add(Files.readString(file).replaceAll("(?m)^(package|import) .*\n+", ""));
      }
    }

    assertThat(MarkdownPage.of("docs/write/actions.md").blocks(language))
        .isNotEmpty()
        .isSubsetOf(sources);
  }
}
