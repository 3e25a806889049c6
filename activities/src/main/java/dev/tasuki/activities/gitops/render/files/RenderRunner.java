package dev.tasuki.activities.gitops.render.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.RenderCache.Failed;
import dev.tasuki.activities.gitops.render.files.RenderCache.Rendered;
import dev.tasuki.activities.gitops.render.files.RenderCache.Result;
import dev.tasuki.activities.gitops.render.program.ChartArchives;
import dev.tasuki.activities.gitops.render.program.RenderProgram;
import dev.tasuki.activities.gitops.render.program.RenderPrograms;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Runs a program on a checkout, unless the result is known already. */
public final class RenderRunner {
  private final RenderPrograms programs;
  private final ChartArchives charts;
  private final RenderCache cache;

  public RenderRunner(RenderPrograms programs, ChartArchives charts, RenderCache cache) {
    this.programs = programs;
    this.charts = charts;
    this.cache = cache;
  }

  public ChartArchives charts() {
    return charts;
  }

  /** The objects that a program prints. Paths in the arguments are relative to the checkout. */
  public List<JsonNode> run(RenderProgram program, List<String> arguments, StagedFiles checkout)
      throws NotRendered {
    Hasher key = Hashing.sha256().newHasher().putString(program + checkout.digest(), UTF_8);
    arguments.forEach(argument -> key.putInt(argument.length()).putString(argument, UTF_8));
    return cache.objects(key.hash().toString(), () -> inNewFolder(program, arguments, checkout));
  }

  /** The objects in files that need no program. */
  public List<JsonNode> read(PlainFiles files, PlainFiles.Reader reader) throws NotRendered {
    return cache.objects(files.digest(), () -> files.read(reader));
  }

  private Result inNewFolder(RenderProgram program, List<String> arguments, StagedFiles checkout)
      throws NotRendered {
    if (arguments.stream().anyMatch(argument -> argument.contains("\0"))) {
      throw WhyNot.of(Text.of("render.bad-setting", "NUL"));
    }
    try {
      Path folder = Files.createTempDirectory("tasuki-render-").toRealPath();
      try {
        checkout.writeTo(folder);
        return resultOf(program, arguments, folder);
      } finally {
        MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
      }
    } catch (IOException | InvalidPathException e) {
      throw new NotRendered(Text.of("render.no-checkout", CauseText.message(e)), e);
    }
  }

  private Result resultOf(RenderProgram program, List<String> arguments, Path folder)
      throws NotRendered {
    String output;
    try {
      output = programs.run(program, arguments, folder, folder);
    } catch (NotRendered e) {
      // A limit, a missing program or a failure of this machine may pass.
      if (e.getSuppressed().length == 0
          && e.why().argumentOf("render-program.failed", 0).isPresent()) {
        return new Failed(e.why());
      }
      throw e;
    }
    String name = program.name().toLowerCase(Locale.ROOT);
    return new Rendered(
        ObjectTrees.objects(KubernetesYaml.documents(output, name)), output.length());
  }
}
