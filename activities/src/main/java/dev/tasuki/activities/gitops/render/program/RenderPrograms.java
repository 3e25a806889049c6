package dev.tasuki.activities.gitops.render.program;

import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs Helm and Kustomize on a checkout, which is outside data. */
public final class RenderPrograms {
  private final Map<String, String> environment;

  private RenderPrograms(Map<String, String> environment) {
    this.environment = Map.copyOf(environment);
  }

  /** The programs are looked for at each use, so one that is fetched later is found. */
  public static RenderPrograms find(Map<String, String> environment) {
    return new RenderPrograms(environment);
  }

  /**
   * What the program prints.
   *
   * @param arguments beginning with {@code template} or {@code build}
   * @param checkout holds all that the program may read
   * @param workingFolder within the checkout
   */
  public String run(Program program, List<String> arguments, Path checkout, Path workingFolder)
      throws NotRendered {
    String name = program.tool().name();
    Path file =
        program
            .tool()
            .find(environment)
            .orElseThrow(() -> new NotRendered(Text.of("render-program.missing", name)));
    List<String> command = new ArrayList<>(List.of(file.toString()));
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command).directory(workingFolder.toFile());
    builder.environment().clear();
    builder.environment().put("HOME", "/nonexistent");
    try {
      Process process = builder.start();
      process.getOutputStream().close();
      byte[] output = process.getInputStream().readNBytes(Limits.STANDARD.outputBytes());
      String errors = new String(process.getErrorStream().readNBytes(8192), StandardCharsets.UTF_8);
      if (process.onExit().join().exitValue() != 0) {
        String shown = Masks.over(errors.replace(checkout + "/", ""));
        throw new NotRendered(
            Text.of("render-program.failed", name, Text.literal(shown).oneLine().cut(600)));
      }
      return new String(output, StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new NotRendered(Text.of("render-program.failed", name, CauseText.message(e)), e);
    }
  }
}
