package dev.tasuki.bench.installation;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.bench.Measurements;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Something whose time is measured. */
interface Timed {
  /** Does it once, and gives what a user would read. */
  String once() throws IOException, InterruptedException;

  /** Fails unless the answer has the expected text: a quick error is no measurement. */
  default double millis(String expected) throws IOException, InterruptedException {
    long began = System.nanoTime();
    String answer = once();
    double millis = (System.nanoTime() - began) / 1e6;
    if (!answer.contains(expected)) {
      throw new IllegalStateException("\"%s\" is not in: %s".formatted(expected, answer));
    }
    return millis;
  }

  default Measurements millis(int rounds, String expected)
      throws IOException, InterruptedException {
    List<Double> millis = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      millis.add(millis(expected));
    }
    return Measurements.of(millis);
  }

  /** A whole process; its answer ends with its exit code, as in {@code exit 0}. */
  static Timed process(List<String> command) {
    return () -> {
      ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
      builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
      Process process = builder.start();
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      return output + "exit " + process.waitFor();
    };
  }
}
