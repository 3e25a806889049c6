package dev.tasuki.processes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** How a program ended, and all that it printed. */
public record ProgramOutput(int code, String text) {
  /** Runs a command to its end. */
  public static ProgramOutput of(List<String> command) {
    return of(new ProcessBuilder(command));
  }

  /** Runs it to its end, with nothing typed into it. */
  public static ProgramOutput of(ProcessBuilder program) {
    try {
      Process process = program.redirectErrorStream(true).start();
      process.getOutputStream().close();
      String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return new ProgramOutput(process.onExit().join().exitValue(), text);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot run " + program.command().getFirst(), e);
    }
  }

  /** Its text; throws with that unless it ended well. */
  public String ofSuccess() {
    if (code != 0) {
      throw new IllegalStateException("ended with code " + code + ":\n" + text);
    }
    return text;
  }
}
