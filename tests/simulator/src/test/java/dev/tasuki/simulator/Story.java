package dev.tasuki.simulator;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * All that is needed to play a failure again, without the generator.
 *
 * @param files the runbooks and the block by their ids, without the keys that all of them share
 * @param deviations by the points at which they happen; see {@link Choices}
 */
record Story(ObjectNode files, Map<String, String> deviations) {
  private static final YAMLMapper YAML =
      YAMLMapper.builder()
          .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
          .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
          .build();

  static Story read(Path file) throws IOException {
    return YAML.readValue(file.toFile(), Story.class);
  }

  String yaml() {
    try {
      return YAML.writeValueAsString(this);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
