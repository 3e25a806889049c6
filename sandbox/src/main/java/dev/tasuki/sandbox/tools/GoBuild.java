package dev.tasuki.sandbox.tools;

import dev.tasuki.processes.SearchPath;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the programs of a tool on this machine, or builds them with Go. */
final class GoBuild {
  private static final Pattern VERSION = Pattern.compile("v?(\\d+\\.\\d+)\\.\\d+\\S*");
  private static final Pattern GO_VERSION = Pattern.compile("go1\\.(\\d+)");

  // Go fetches a newer one by itself since then, unless it is told not to.
  private static final int OLDEST_GO_MINOR = 21;

  private final GoTool tool;
  private final Path sources;
  private final Map<String, String> environment;
  private final Consumer<String> progress;
  private final Locale language;
  private final CacheFolder cache;

  GoBuild(
      GoTool tool,
      Path home,
      Map<String, String> environment,
      Consumer<String> progress,
      Locale language,
      CacheFolder cache) {
    this.tool = tool;
    this.sources = home.resolve(ToolsCache.PROGRAMS).resolve(tool.folder());
    this.environment = environment;
    this.progress = progress;
    this.language = language;
    this.cache = cache;
  }

  /** Where each program is, by its name. */
  SortedMap<String, Path> programs() {
    SortedMap<String, Path> found = new TreeMap<>();
    for (GoProgram program : tool.programs()) {
      brought(program).ifPresent(path -> found.put(program.file(), path));
    }
    if (found.size() < tool.programs().size()) {
      Path built = cache.of(tool.folder(), pins(), this::build);
      for (GoProgram program : tool.programs()) {
        found.putIfAbsent(program.file(), built.resolve(program.file()));
      }
    }
    return found;
  }

  /** Finds an installed copy of the program whose version is compatible with the pinned version. */
  private Optional<Path> brought(GoProgram program) {
    for (String folders :
        List.of(
            environment.getOrDefault("KUBEBUILDER_ASSETS", ""),
            environment.getOrDefault("PATH", ""))) {
      Optional<Path> candidate = SearchPath.find(folders, program.file());
      if (candidate.isPresent() && fits(program, candidate.get())) {
        return candidate;
      }
    }
    return Optional.empty();
  }

  private boolean fits(GoProgram program, Path candidate) {
    String wanted = minor(pinned(program));
    String said = versionOf(program, candidate);
    if (minor(said).equals(wanted)) {
      progress.accept(Text.of("tools.program.found", program.file(), said, candidate).in(language));
      return true;
    }
    progress.accept(Text.of("tools.program.unfit", candidate, said.strip(), wanted).in(language));
    return false;
  }

  private static String versionOf(GoProgram program, Path candidate) {
    List<String> command = new ArrayList<>(List.of(candidate.toString()));
    command.addAll(program.tellVersion());
    try {
      Matcher version =
          VERSION.matcher(Command.run(command, Map.of(), Text.of("try.version"), _ -> {}));
      return version.find() ? version.group() : "";
    } catch (IOException | RunbookException unusable) {
      return "";
    }
  }

  /** Major and minor number of a version; empty if it is none. */
  private static String minor(String version) {
    Matcher matcher = VERSION.matcher(version);
    return matcher.matches() ? matcher.group(1) : "";
  }

  private String pinned(GoProgram program) {
    Path file = sources.resolve(program.part()).resolve("go.mod");
    try {
      Matcher line =
          Pattern.compile(
                  "^(require)?\\s*" + Pattern.quote(program.module()) + " (?<version>v\\S+)",
                  Pattern.MULTILINE)
              .matcher(Files.readString(file));
      if (line.find()) {
        return line.group("version");
      }
      throw Missing.because(Text.of("tools.requires", file, program.module()));
    } catch (IOException e) {
      throw Missing.because(Text.of("tools.build", file), e);
    }
  }

  private List<Path> pins() {
    List<Path> pins = new ArrayList<>(List.of(sources.resolve("build")));
    for (String part : tool.parts()) {
      pins.add(sources.resolve(part).resolve("go.mod"));
      pins.add(sources.resolve(part).resolve("go.sum"));
    }
    return pins;
  }

  private void build(Path ready) throws IOException {
    requireGo();
    progress.accept(Text.of("tools." + tool.folder() + ".building", ready).in(language));
    for (String part : tool.parts()) {
      long began = System.nanoTime();
      progress.accept(Text.of("tools.part.building", part).in(language));
      Command.run(
          List.of(sources.resolve("build").toString(), ready.toString(), part),
          environment,
          Text.of("try.build", part, tool.title()),
          _ -> {});
      long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began);
      progress.accept(Text.of("tools.part.built", part, seconds).in(language));
    }
  }

  private void requireGo() throws IOException {
    Path go =
        SearchPath.find(environment.getOrDefault("PATH", ""), "go")
            .orElseThrow(() -> Missing.because(Text.of("tools.no-go", tool.title())));
    String said =
        Command.run(List.of(go.toString(), "version"), Map.of(), Text.of("try.go"), _ -> {});
    Matcher version = GO_VERSION.matcher(said);
    if (!version.find() || Integer.parseInt(version.group(1)) < OLDEST_GO_MINOR) {
      throw Missing.because(Text.of("tools.old-go", go, said.strip()));
    }
  }
}
