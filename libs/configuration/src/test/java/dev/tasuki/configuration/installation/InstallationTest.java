package dev.tasuki.configuration.installation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstallationTest {
  private static final String VERSION = Release.VERSION;

  @TempDir Path folder;

  @Test
  void aCheckoutThatWasMovedHasItsOwnJarsWhereItIsNowAndOthersWhereTheyWere() throws IOException {
    Path built = folder.resolve("built here");
    Path library = file(folder.resolve("repository/yaml/2.10/yaml-2.10.jar"), "");
    Path worker = file(built.resolve("worker/target/worker-" + VERSION + ".jar"), "");
    Path values = file(built.resolve("libs/values/target/values-" + VERSION + ".jar"), "");
    file(built.resolve("worker/target/dependencies.classpath"), joined(values, library));

    Path moved = Files.move(built, folder.resolve("襷 moved"));

    assertThat(Installation.at(moved).classPath("worker"))
        .containsExactly(
            moved.resolve(built.relativize(worker)).toString(),
            moved.resolve(built.relativize(values)).toString(),
            library.toString())
        .allMatch(jar -> Files.exists(Path.of(jar)));
  }

  @Test
  void whatTheArchiveUnpacksToHasAllJarsWithinItselfWhereverItIs() throws IOException {
    Path unpacked = folder.resolve("unpacked here");
    file(unpacked.resolve("lib/worker-" + VERSION + ".jar"), "");
    file(unpacked.resolve("lib/yaml-2.10.jar"), "");
    file(unpacked.resolve("lib/worker.classpath"), "lib/yaml-2.10.jar");

    Path moved = Files.move(unpacked, folder.resolve("襷 moved"));

    assertThat(Installation.at(moved).classPath("worker"))
        .containsExactly(
            moved.resolve("lib/worker-" + VERSION + ".jar").toString(),
            moved.resolve("lib/yaml-2.10.jar").toString());
  }

  @Test
  void whatTheArchiveUnpacksToMayBeReadOnly() throws IOException {
    Installation installation = installed();
    Map<String, String> environment = Map.of("HOME", folder.resolve("home").toString());

    assertThat(installation.sandboxes(environment))
        .isEqualTo(folder.resolve("home/.local/state/tasuki"));
    assertThat(installation.archiving(Program.WORKER, environment))
        .contains(
            "-XX:SharedArchiveFile="
                + folder.resolve("home/.cache/tasuki/classes/" + VERSION + "/worker.jsa"));
  }

  @Test
  void aProgramGetsSpareCarriersUnlessItsOwnOptionsSayOtherwise() throws IOException {
    assertThat(installed().command(Program.WORKER, List.of("-Xmx1g")))
        .containsSubsequence(Installation.CARRIERS, "-Xmx1g");
  }

  @Test
  void anArchiveOfClassesIsThrownAwayWhenAnyJarIsBuiltAnew() throws IOException {
    Installation installation = installed();
    Map<String, String> environment = Map.of("HOME", folder.resolve("home").toString());
    Path archive = folder.resolve("home/.cache/tasuki/classes/" + VERSION + "/worker.jsa");

    assertThat(installation.archived(Program.WORKER, environment)).isFalse();
    file(archive, "classes");
    assertThat(installation.archived(Program.WORKER, environment)).isTrue();
    assertThat(installation.archiving(Program.WORKER, environment)).isNotEmpty();
    assertThat(archive).exists();

    Path library = folder.resolve("installed/lib/yaml-2.10.jar");
    Files.setLastModifiedTime(library, FileTime.from(Instant.now().plusSeconds(60)));
    assertThat(installation.archived(Program.WORKER, environment)).isFalse();
    assertThat(installation.archiving(Program.WORKER, environment)).isNotEmpty();
    assertThat(archive).doesNotExist();
  }

  @Test
  void oneJvmGetsEachJarOfWorkerAndStarterOnce() throws IOException {
    assertThat(String.join(" ", withStarter().command(Program.COMBINED, List.of())))
        .containsSubsequence("lib/worker-", "lib/starter-", "lib/jte.jar")
        .containsOnlyOnce("yaml-2.10.jar");
  }

  @Test
  void theArchiveOfAStartThatFailedIsThrownAway() throws IOException {
    Installation installation = withStarter();
    Map<String, String> environment = Map.of("HOME", folder.toString());
    Path archive = folder.resolve(".cache/tasuki/classes/" + VERSION + "/combined-run.jsa");

    file(archive, "few classes");
    String confirmation = installation.archivingCombined("run", environment).getLast();
    assertThat(archive).doesNotExist();

    Files.createDirectory(Path.of(confirmation.substring(confirmation.indexOf('=') + 1)));
    file(archive, "all classes");
    assertThat(installation.archivingCombined("run", environment))
        .contains("-XX:SharedArchiveFile=" + archive);
    assertThat(archive).exists();
  }

  @Test
  void aServerStartsWithoutAnArchiveWhereNoCacheCanBeMade() throws IOException {
    Path home = Files.writeString(folder.resolve("no-folder"), "");

    assertThat(withStarter().archivingCombined("server", Map.of("HOME", home.toString())))
        .isEmpty();
  }

  @Test
  void aJvmWithAnAgentWritesNoArchive() throws IOException {
    Map<String, String> environment =
        Map.of("HOME", folder.toString(), "JAVA_TOOL_OPTIONS", "-javaagent:tracer.jar");

    assertThat(withStarter().archivingCombined("server", environment)).isEmpty();
    assertThat(installed().archiving(Program.WORKER, environment)).isEmpty();
  }

  private Installation withStarter() throws IOException {
    file(folder.resolve("installed/lib/starter-" + VERSION + ".jar"), "");
    file(folder.resolve("installed/lib/starter.classpath"), "lib/yaml-2.10.jar:lib/jte.jar");
    return installed();
  }

  private Installation installed() throws IOException {
    Path lib = folder.resolve("installed/lib");
    file(lib.resolve("worker-" + VERSION + ".jar"), "");
    file(lib.resolve("yaml-2.10.jar"), "");
    file(lib.resolve("worker.classpath"), "lib/yaml-2.10.jar");
    return Installation.at(folder.resolve("installed"));
  }

  @Test
  void anArchiveOfClassesThatAKilledJvmLeftIsThrownAway() throws IOException {
    Path whole = Files.write(folder.resolve("whole.jsa"), new byte[] {1, 2, 3, 4, 5});
    Path begun = Files.write(folder.resolve("begun.jsa"), new byte[9]);
    Path empty = Files.write(folder.resolve("empty.jsa"), new byte[0]);

    List.of(whole, begun, empty).forEach(archive -> ClassArchive.options(archive, List.of()));

    assertThat(whole).exists();
    assertThat(begun).doesNotExist();
    assertThat(empty).doesNotExist();
  }

  @Test
  void aCheckoutThatIsNotBuiltSaysHowToBuildIt() {
    assertThatThrownBy(() -> Installation.at(folder).classPath("starter"))
        .hasMessageContaining("starter-" + VERSION + ".jar\" is missing")
        .hasMessageContaining("mvn -DskipTests package");
  }

  @Test
  void theBuildWritesDownWhichReleaseThisIs() {
    assertThat(VERSION).matches("\\d+\\.\\d+\\.\\d+.*");
  }

  @Test
  void whatTheOperatorSetsForTheJvmStandsBehindOursAndMayNameAnotherCollector() {
    List<String> ours = List.of("-Xmx256m", "-XX:+UseSerialGC");

    assertThat(JavaOptions.of(ours, Map.of())).isEqualTo(ours);
    assertThat(JavaOptions.of(ours, Map.of("JAVA_OPTS", " -Xmx1g\n  -Dx=y ")))
        .containsExactly("-Xmx256m", "-XX:+UseSerialGC", "-Xmx1g", "-Dx=y");
    assertThat(JavaOptions.of(ours, Map.of("JAVA_OPTS", "-XX:+UseG1GC")))
        .containsExactly("-Xmx256m", "-XX:+UseG1GC");
  }

  @Test
  void textsNameTheCommandAsItIsCalledHere() {
    String text = "see \"./tasuki runs\"";
    assertThat(CommandName.in(text)).isEqualTo(text);
    assertThat(CommandName.in(text, "bin/tasuki")).isEqualTo("see \"bin/tasuki runs\"");
    assertThat(CommandName.in(text, "/襷 here/bin/tasuki")).isEqualTo("see \"tasuki runs\"");
  }

  private static String joined(Path... jars) {
    return String.join(File.pathSeparator, List.of(jars).stream().map(Path::toString).toList());
  }

  private static Path file(Path path, String text) throws IOException {
    Files.createDirectories(path.getParent());
    return Files.writeString(path, text);
  }
}
