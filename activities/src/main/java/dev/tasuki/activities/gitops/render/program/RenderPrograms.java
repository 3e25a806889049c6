package dev.tasuki.activities.gitops.render.program;

import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Runs Helm and Kustomize on a checkout, which is outside data. {@link HelmArguments} and {@link
 * KustomizeArguments} keep a program to the checkout, {@link Confinement} takes the worker's
 * environment and network from it, and {@link BoundedRun} ends it at a limit.
 */
public final class RenderPrograms {
  private static final Semaphore TURNS = new Semaphore(2, true);

  private static final int LONGEST_COMPLAINT = 600;

  /** Kustomize quotes all literals of a generator, which may be those of a Secret. */
  private static final Pattern QUOTED_SETTINGS =
      Pattern.compile(
          "(?s)(literal sources) \\[.*|(trouble configuring builtin \\w+) with config: `.*`");

  private final Map<String, String> environment;
  private final RunLimits limits;
  private final Confinement confinement;

  RenderPrograms(Map<String, String> environment, RunLimits limits, Confinement confinement) {
    this.environment = Map.copyOf(environment);
    this.limits = limits;
    this.confinement = confinement;
  }

  /** The programs are looked for at each use, so one that is fetched later is found. */
  public static RenderPrograms find(Map<String, String> environment) {
    return new RenderPrograms(environment, RunLimits.STANDARD, Confinement.OF_THIS_SYSTEM);
  }

  /**
   * What the program prints.
   *
   * @param arguments beginning with {@code template} or {@code build}
   * @param checkout holds all that the program may read
   * @param workingFolder within the checkout
   */
  public String run(
      RenderProgram program, List<String> arguments, Path checkout, Path workingFolder)
      throws NotRendered {
    String name = program.tool().name();
    Path file =
        program
            .tool()
            .find(environment)
            .orElseThrow(() -> new NotRendered(Text.of("render-program.missing", name)));
    try {
      CheckoutBorder files = new CheckoutBorder(checkout.toRealPath());
      Path folder = workingFolder.toRealPath();
      List<String> checked =
          switch (program) {
            case HELM -> HelmArguments.checked(arguments, files, folder);
            case KUSTOMIZE -> KustomizeArguments.checked(arguments, files, folder);
          };
      BoundedRun.Ended ended =
          inTurn(name, confinement.command(file, checked, limits).directory(folder.toFile()));
      if (ended.code() != 0) {
        String said = ended.errors().isBlank() ? "exit code " + ended.code() : ended.errors();
        throw failed(name, said, checkout, files.root());
      }
      return ended.output();
    } catch (IOException e) {
      NotRendered failure = failed(name, CauseText.message(e).english(), checkout);
      failure.addSuppressed(e);
      throw failure;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new NotRendered(Text.of("render-program.interrupted", name), e);
    }
  }

  private BoundedRun.Ended inTurn(String name, ProcessBuilder command)
      throws NotRendered, IOException, InterruptedException {
    if (!TURNS.tryAcquire(2 * RunLimits.STANDARD.time().toSeconds(), TimeUnit.SECONDS)) {
      throw new NotRendered(Text.of("render-program.busy", name));
    }
    try {
      return BoundedRun.of(name, command, limits);
    } finally {
      TURNS.release();
    }
  }

  /** Warnings come first, and the error last. */
  private static NotRendered failed(String name, String said, Path... checkouts) {
    String shown = Masks.over(QUOTED_SETTINGS.matcher(said).replaceAll("$1$2"));
    for (Path checkout : List.of(checkouts).reversed()) {
      shown = shown.replace(checkout + "/", "").replace(checkout.toString(), ".");
    }
    shown = shown.substring(shown.indexOf("\nError: ") + 1);
    shown = shown.replaceFirst("^Error: ", "").replaceFirst("\\s*Use --debug flag.*\\s*$", "");
    return new NotRendered(
        Text.of("render-program.failed", name, OutsideText.line(shown, LONGEST_COMPLAINT)));
  }
}
