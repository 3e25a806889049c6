package dev.tasuki.e2e.install;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.installation.Release;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.testing.MarkdownPage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The release archive, unpacked once for all test JVMs. A test that changes it takes a copy. */
public final class SharedRelease {
  private static final String NAME = "tasuki-" + Release.VERSION;
  private static final Path FOLDER = MarkdownPage.CHECKOUT.resolve("tests/e2e/target/release");

  public static final Path ARCHIVE =
      MarkdownPage.CHECKOUT.resolve("dist/target/" + NAME + ".tar.gz");

  /** Options for a JVM that lives for a minute. The two sizes spare it full collections. */
  public static final String QUICK_JVM =
      "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=256m -XX:ReservedCodeCacheSize=256m"
          + " -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote"
          + " -XX:+UnlockExperimentalVMOptions -XX:SymbolTableSize=524288";

  /** What its launcher needs in a test. */
  public static final Map<String, String> VARIABLES =
      Map.of(
          "JAVA_HOME",
          System.getProperty("java.home"),
          "JAVA_OPTS",
          QUICK_JVM,
          "LC_ALL",
          "C.UTF-8");

  private SharedRelease() {}

  /** Whatever is kept beside this folder is deleted with it when the archive has been rebuilt. */
  public static synchronized Path home() {
    assertThat(ARCHIVE).as("\"mvn package\" makes it").exists();
    try (FileChannel file = FileChannel.open(FOLDER.resolveSibling("release.lock"), CREATE, WRITE);
        FileLock _ = file.lock()) {
      Path unpacked = FOLDER.resolve("unpacked-" + Files.getLastModifiedTime(ARCHIVE).toMillis());
      if (!Files.exists(unpacked)) {
        run("rm", "-rf", FOLDER.toString());
        run(
            "tar",
            "--no-same-owner",
            "-xzf",
            ARCHIVE.toString(),
            "-C",
            Files.createDirectory(FOLDER).toString());
        Files.createFile(unpacked);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot unpack " + ARCHIVE, e);
    }
    return FOLDER.resolve(NAME);
  }

  /** Returns the path of its {@code tasuki} command. */
  public static String launcher() {
    return home().resolve("bin/tasuki").toString();
  }

  /** Fills a folder as unpacking would, and returns it. */
  public static Path copyTo(Path folder) throws IOException {
    run("cp", "-pR", home() + "/.", Files.createDirectories(folder).toString());
    return folder;
  }

  private static void run(String... command) {
    var _ = ProgramOutput.of(List.of(command)).ofSuccess();
  }
}
