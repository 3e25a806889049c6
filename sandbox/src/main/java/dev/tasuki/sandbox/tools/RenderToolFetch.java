package dev.tasuki.sandbox.tools;

import dev.tasuki.configuration.installation.RenderTool;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.processes.SearchPath;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Fetches Helm, Kustomize and Temporal: from conda-forge where this machine has conda, and
 * otherwise from their makers.
 *
 * @param home the checkout or the unpacked archive
 */
public record RenderToolFetch(Path home, Map<String, String> environment, Consumer<Text> progress) {
  private static final String ELF = "7f454c46";
  private static final String MACH_O = "cffaedfe";
  private static final Map<String, String> ELF_MACHINES =
      Map.of("amd64", "3e00", "aarch64", "b700");

  /**
   * Fetches those that are not there, or are there for another platform.
   *
   * @param folder empty for the tools cache
   * @throws RunbookException with {@link RunbookError#TOOL_MISSING} and what to do
   */
  public void into(List<RenderTool> tools, Optional<Path> folder) {
    for (RenderTool tool : tools) {
      Path program =
          folder.map(one -> one.resolve(tool.name())).orElseGet(() -> tool.inCache(environment));
      if (!Files.isExecutable(program)
          || isForeign(program, System.getProperty("os.name"), System.getProperty("os.arch"))) {
        progress.accept(Text.of("tools.render.fetching", tool.name(), tool.version()));
        fetch(tool, program.toAbsolutePath());
      }
      progress.accept(Text.of("tools.render.there", tool.name(), program));
    }
  }

  /** An image is built from a folder that may have been filled for the building machine. */
  static boolean isForeign(Path program, String osName, String osArch) {
    try (InputStream file = Files.newInputStream(program)) {
      String header = HexFormat.of().formatHex(file.readNBytes(20));
      boolean linux = osName.equals("Linux");
      if (header.startsWith(ELF)) {
        return !linux || !header.endsWith(ELF_MACHINES.getOrDefault(osArch, ""));
      }
      return linux && header.startsWith(MACH_O);
    } catch (IOException e) {
      throw failed(Text.of("file.unreadable", program, CauseText.ofFile(e)));
    }
  }

  private void fetch(RenderTool tool, Path program) {
    Path folder = program.resolveSibling("");
    try {
      Files.createDirectories(folder);
      if (!fromCondaForge(tool, folder)) {
        String system = System.getProperty("os.name");
        String processor = System.getProperty("os.arch");
        install(
            MakersArchive.of(tool, system, processor)
                .orElseThrow(
                    () -> failed(Text.of("tools.render.platform", tool.name(), system, processor))),
            program);
      }
    } catch (IOException e) {
      throw failed(Text.of("tools.write", folder, CauseText.ofFile(e)));
    }
  }

  private boolean fromCondaForge(RenderTool tool, Path folder) throws IOException {
    Path script = home.resolve("tools/programs/conda-forge");
    String path = environment.getOrDefault("PATH", "");
    if (!Files.isExecutable(script)
        || List.of("micromamba", "mamba", "conda").stream()
            .allMatch(name -> SearchPath.find(path, name).isEmpty())) {
      return false;
    }
    String name =
        Map.of("helm", "kubernetes-helm", "temporal", "temporalio-cli")
            .getOrDefault(tool.name(), tool.name());
    try {
      Command.run(
          List.of(script.toString(), folder.toString(), name + "=" + tool.version(), tool.name()),
          environment,
          Text.of("try.fetch", tool.name()),
          line -> progress.accept(Text.literal(line)));
      return true;
    } catch (RunbookException saidByTheScript) {
      return false;
    }
  }

  /** A worker never finds half of a program. */
  void install(MakersArchive archive, Path program) throws IOException {
    Path part = Files.createTempFile(program.resolveSibling(""), "fetching", "");
    try {
      archive.unpack(Outbound.of(environment), part);
      Files.setPosixFilePermissions(part, PosixFilePermissions.fromString("rwxr-xr-x"));
      Files.move(part, program, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw failed(Text.of("tools.render.failed", archive.url(), CauseText.of(e), program));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw failed(Text.of("tools.interrupted", Text.of("try.fetch", archive.url())));
    } finally {
      Files.deleteIfExists(part);
    }
  }

  static RunbookException failed(Text why) {
    return new RunbookException(RunbookError.TOOL_MISSING, why);
  }
}
