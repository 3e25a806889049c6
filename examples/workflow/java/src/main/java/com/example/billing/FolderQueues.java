package com.example.billing;

import io.temporal.failure.ApplicationFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A queue is a folder with one file for each message, so the example needs no broker. */
public final class FolderQueues implements Queues {

  @Override
  public boolean isBusy(String queue) {
    return Files.exists(folder("queues", queue).resolve("consumer.lock"));
  }

  @Override
  public int park(String queue, String batch) {
    try {
      Path parked = Files.createDirectories(Path.of("parked", batch));
      move(folder("queues", queue), parked);
      return messages(parked).size();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void restore(String queue, String batch) {
    try {
      move(folder("parked", batch), folder("queues", queue));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void move(Path source, Path destination) throws IOException {
    for (Path message : messages(source)) {
      Files.move(message, destination.resolve(message.getFileName()));
    }
  }

  private static List<Path> messages(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(".json")).toList();
    }
  }

  private static Path folder(String parent, String name) {
    if (!name.matches("[a-z0-9][-a-z0-9.]*") || !Files.isDirectory(Path.of(parent, name))) {
      throw ApplicationFailure.newNonRetryableFailure(
          "\"%s\" is not a folder in %s".formatted(name, parent), "NotFound");
    }
    return Path.of(parent, name);
  }
}
