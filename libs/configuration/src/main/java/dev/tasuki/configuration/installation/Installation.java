package dev.tasuki.configuration.installation;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where the programs of Tasuki are: a checkout that was built, or what its archive unpacks to. Both
 * may be moved, and the latter may be read-only.
 */
public final class Installation {
  /**
   * A virtual thread that waits while it loads a class keeps its carrier. With one carrier for each
   * core, a few of them leave none for the thread that they wait for, and the JVM stands still.
   * Carriers are created only when they are needed. The launchers and the image set this too.
   */
  static final String CARRIERS = "-Djdk.virtualThreadScheduler.parallelism=256";

  /**
   * Matches a Tasuki jar in a list that the build wrote, by its path in the checkout at build time.
   */
  private static final Pattern BUILT_HERE = Pattern.compile(".*/([^/]+)/target/([^/]+\\.jar)");

  private final Path home;
  private final boolean unpacked;

  private Installation(Path home, boolean unpacked) {
    this.home = home;
    this.unpacked = unpacked;
  }

  public static Installation at(Path folder) {
    Path home = folder.toAbsolutePath().normalize();
    return new Installation(home, Files.isDirectory(home.resolve("lib")));
  }

  /**
   * The command that starts a program, to which its arguments are added.
   *
   * @param options of the JVM
   * @throws RunbookException with {@link RunbookError#TOOL_MISSING} when the program is not there
   */
  public List<String> command(Program program, List<String> options) {
    if (program != Program.DIAGNOSE) {
      requireWhole();
    }
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add(CARRIERS);
    command.addAll(options);
    command.addAll(
        List.of(
            "--sun-misc-unsafe-memory-access=allow",
            "--enable-native-access=ALL-UNNAMED",
            "-Djava.awt.headless=true",
            "-Dtasuki.home=" + home,
            "-cp",
            String.join(File.pathSeparator, classPath(program)),
            program.mainClass()));
    return command;
  }

  /**
   * Options of the JVM by which a program leaves an archive of its classes at its end, and starts
   * quicker the next time.
   */
  public List<String> archiving(Program program, Map<String, String> environment) {
    if (program != Program.DIAGNOSE) {
      requireWhole();
    }
    return JavaOptions.nameAnAgent(environment)
        ? List.of()
        : ClassArchive.options(archive(program, environment), classPath(program));
  }

  /** The same for {@link Program#COMBINED}, which loads other classes for each command. */
  public List<String> archivingCombined(String command, Map<String, String> environment) {
    requireWhole();
    return JavaOptions.nameAnAgent(environment)
        ? List.of()
        : ClassArchive.optionsIfConfirmed(
            archive(Program.COMBINED, environment).resolveSibling("combined-" + command + ".jsa"),
            classPath(Program.COMBINED));
  }

  /**
   * The small archive has its own Java, and of the programs only the diagnosis.
   *
   * @throws RunbookException with {@link RunbookError#TOOL_MISSING} in that archive
   */
  public void requireWhole() {
    if (isSmall()) {
      throw new RunbookException(
          RunbookError.TOOL_MISSING, Text.of("installation.small", Release.VERSION));
    }
  }

  /** Whether this is the small archive. */
  public boolean isSmall() {
    return unpacked && Files.isDirectory(home.resolve("runtime"));
  }

  /** Whether the program has left that archive since it was last built. */
  public boolean archived(Program program, Map<String, String> environment) {
    return ClassArchive.isOf(archive(program, environment), classPath(program));
  }

  private Path archive(Program program, Map<String, String> environment) {
    Path folder =
        unpacked
            ? UserFolder.CACHE.in(environment).resolve("classes").resolve(Release.VERSION)
            : target(program.module()).resolve("cds");
    return folder.resolve(program.name().toLowerCase(Locale.ROOT) + ".jsa");
  }

  public Path home() {
    return home;
  }

  /**
   * The file of the SDK whose name has this ending, such as {@code -sources.jar}.
   *
   * @throws RunbookException with {@link RunbookError#TOOL_MISSING} when it is not there
   */
  public Path sdkFile(String ending) {
    Path folder = unpacked ? home.resolve("sdk") : target("sdk");
    Path file = folder.resolve("tasuki-sdk-" + Release.VERSION + ending);
    if (!Files.exists(file)) {
      throw missing("sdk", file);
    }
    return file;
  }

  /** The folder that the demo and other sandboxes have their own folders in. */
  public Path sandboxes(Map<String, String> environment) {
    return unpacked ? UserFolder.STATE.in(environment) : home.resolve(".tasuki");
  }

  private List<String> classPath(Program program) {
    return program.modules().stream()
        .flatMap(module -> classPath(module).stream())
        .distinct()
        .toList();
  }

  /** The jar of a module, and all that it needs. */
  public List<String> classPath(String module) {
    Path jar = jar(module);
    Path list = jar.resolveSibling(unpacked ? module + ".classpath" : "dependencies.classpath");
    for (Path needed : List.of(jar, list)) {
      if (!Files.exists(needed)) {
        throw missing(module, needed);
      }
    }
    List<String> jars = new ArrayList<>(List.of(jar.toString()));
    try {
      for (String recorded : Files.readString(list).strip().split(File.pathSeparator, -1)) {
        jars.add(here(recorded).toString());
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + list, e);
    }
    return jars;
  }

  private Path jar(String module) {
    Path folder = unpacked ? home.resolve("lib") : target(module);
    return folder.resolve(module + "-" + Release.VERSION + ".jar");
  }

  private Path here(String recorded) {
    Matcher ours = BUILT_HERE.matcher(recorded);
    return ours.matches()
        ? target(ours.group(1)).resolve(ours.group(2))
        : home.resolve(Path.of(recorded));
  }

  private Path target(String module) {
    Path library = home.resolve("libs").resolve(module);
    return (Files.isDirectory(library) ? library : home.resolve(module)).resolve("target");
  }

  private RunbookException missing(String module, Path file) {
    return new RunbookException(
        RunbookError.TOOL_MISSING,
        unpacked
            ? Text.of("installation.archive-incomplete", module, file)
            : Text.of("installation.not-built", module, file, home));
  }
}
