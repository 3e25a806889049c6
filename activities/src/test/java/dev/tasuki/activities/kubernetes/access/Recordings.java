package dev.tasuki.activities.kubernetes.access;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The statuses that {@code tools/nodes/record-statuses} took from a real cluster. */
public final class Recordings {
  /** This module is built before the one that has them. */
  private static final Path FOLDER =
      Path.of(
          System.getProperty("tasuki.home", ".."),
          "sandbox/src/main/resources/dev/tasuki/sandbox/recorded");

  private Recordings() {}

  /** Such as {@code pod/ready}, as it was recorded: its container is {@code main}. */
  public static ObjectNode status(String name) {
    try {
      return Json.read(Files.readString(FOLDER.resolve(name + ".json")), ObjectNode.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
