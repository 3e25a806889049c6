package dev.tasuki.protocol.doctor;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;

/** A tasuki.yml of a test. */
final class Read {
  private Read() {}

  static TasukiConfiguration configuration(Path folder, String text) throws IOException {
    Path file = Files.writeString(folder.resolve("tasuki.yml"), text);
    return ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow();
  }
}
