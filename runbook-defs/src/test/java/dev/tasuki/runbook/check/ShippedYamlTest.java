package dev.tasuki.runbook.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runbook.parse.YamlFile;
import dev.tasuki.values.yaml.FilesBeside;
import dev.tasuki.values.yaml.SourceText;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class ShippedYamlTest {
  private static final SourceText SHIPPED = new SourceText("shipped:kept.yaml", "runbook: kept\n");

  @Test
  void aShippedFileIsReadOnce() {
    YamlFile first = ShippedYaml.read(SHIPPED);

    assertThat(ShippedYaml.read(new SourceText(SHIPPED.file(), SHIPPED.content()))).isSameAs(first);
  }

  @Test
  void aFileOfTheSameNameKeepsItsOwnTextAndTheFilesBesideIt() {
    SourceText other = new SourceText(SHIPPED.file(), "runbook: other\n");
    SourceText onDisk = SHIPPED.with(FilesBeside.onDisk(Path.of("team", "kept.yaml")));

    assertThat(ShippedYaml.read(SHIPPED).head()).contains("kept");
    assertThat(ShippedYaml.read(other).head()).contains("other");
    assertThat(ShippedYaml.read(SHIPPED).head()).contains("kept");
    assertThat(ShippedYaml.read(onDisk).source().beside()).isSameAs(onDisk.beside());
    assertThat(ShippedYaml.read(SHIPPED).source().beside()).isSameAs(FilesBeside.NONE);
  }
}
