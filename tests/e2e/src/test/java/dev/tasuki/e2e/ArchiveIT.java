package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.aws.operation.SdkJars;
import dev.tasuki.configuration.installation.Release;
import dev.tasuki.e2e.documents.OtherPrograms;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.e2e.install.SharedRelease;
import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.testing.MarkdownPage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What users install: unpacked, moved, and started by a Java that has no compiler. Its user begins
 * with an empty cache.
 */
final class ArchiveIT {

  /** Pages about working on Tasuki itself, whose commands are typed in a checkout. */
  private static final Pattern FOR_CONTRIBUTORS =
      Pattern.compile("CONTRIBUTING.md|docs/develop/.*");

  private static final Pattern RELATIVE_PATH =
      Pattern.compile("(?<![\\w/.:-])[\\w.-]+(/[\\w.-]*\\w)+");

  @TempDir static Path folder;
  private static Path installed = Path.of("");

  @BeforeAll
  static void unpackAndMove() throws Exception {
    installed = SharedRelease.copyTo(folder.resolve("襷 moved here"));
    Path java = Path.of(System.getProperty("java.home"));
    Files.createDirectories(jre().resolve("bin"));
    Files.copy(java.resolve("release"), jre().resolve("release"));
    Path start = jre().resolve("bin/java");
    Files.writeString(start, "#!/bin/sh\nexec '" + java.resolve("bin/java") + "' \"$@\"\n");
    assertThat(start.toFile().setExecutable(true)).isTrue();
  }

  @Test
  void itSaysItsVersionAndCommit() throws Exception {
    assertThat(tasuki("--version")).startsWith("tasuki " + Release.VERSION);
  }

  @Test
  void itsExampleOfAConfigurationHasNoProblem() throws Exception {
    String configuration = installed.resolve("tasuki.yml").toString();
    assertThat(tasuki("check", "--config", configuration)).endsWith(": no problems\n");
  }

  @Test
  void itShowsTheShippedRunbooks() throws Exception {
    assertThat(tasuki("runbooks", "KubeNodeNotReady")).contains("node-replace");
  }

  @Test
  void checkNamesADeletedJarThatARunbookNeeds() throws Exception {
    String runbook = installed.resolve("runbook-defs/library/databases/db-failover").toString();
    SdkJars jars = new SdkJars(installed.resolve("lib").resolve(sdkCore()));
    Path jar = jars.ofService("elasticache");
    Path aside = Files.move(jar, folder.resolve("aside.jar"));
    try {
      assertThat(tasuki("check", runbook))
          .contains("db-failover.yaml", "TSK504", jar.toString(), "1 warning");
    } finally {
      Files.move(aside, jar);
    }
  }

  private static String sdkCore() {
    return SdkJars.installed().orElseThrow().core().getFileName().toString();
  }

  @Test
  void aServiceIsStartedWithWhatTheOperatorSetsForItsJvm() throws Exception {
    Path missing = folder.resolve("none.yml");
    assertThat(
            run(
                "-Xmx64m -showversion",
                List.of(command(), "worker", "--config", missing.toString())))
        .startsWith("openjdk version")
        .contains("none.yml");
  }

  @Test
  void eachJarIsThereOnceAndForAnApplicationThatTakesIt() throws Exception {
    Set<String> taken = new TreeSet<>();
    for (String module : List.of("cli", "worker", "starter", "test-runner", "sandbox")) {
      taken.add("lib/" + module + "-" + Release.VERSION + ".jar");
      String list = Files.readString(installed.resolve("lib/" + module + ".classpath"));
      taken.addAll(List.of(list.strip().split(":")));
    }
    Path services = TestingTasuki.home().resolve("libs/aws-services/target/aws-services.classpath");
    taken.addAll(List.of(Files.readString(services).strip().split(":")));
    try (Stream<Path> files = Files.list(installed.resolve("lib"))) {
      assertThat(files.map(file -> "lib/" + file.getFileName()).filter(f -> f.endsWith(".jar")))
          .as("applications want different versions of a jar? Name one in the dependencyManagement")
          .containsExactlyInAnyOrderElementsOf(taken);
    }
  }

  @Test
  void everyLinkOfItsDocumentsLeadsToAFileInIt() throws Exception {
    List<MarkdownPage> pages = MarkdownPage.below(installed, "");
    assertThat(pages)
        .extracting(MarkdownPage::name)
        .contains("docs/start/install.md", "deploy/README.md");
    List<String> broken = new ArrayList<>();
    for (MarkdownPage page : pages) {
      page.linkedFiles().stream()
          .filter(link -> !Files.exists(installed.resolve(page.name()).resolveSibling(link)))
          .forEach(link -> broken.add(page.name() + ": " + link));
    }
    assertThat(broken).as("add the file to archive.xml, or remove the link").isEmpty();
  }

  @Test
  void everyFileOfTheProjectThatItsDocumentsUseIsInIt() throws Exception {
    List<String> committed =
        ProgramOutput.of(List.of("git", "-C", MarkdownPage.CHECKOUT.toString(), "ls-files"))
            .ofSuccess()
            .lines()
            .toList();
    List<String> missing = new ArrayList<>();
    for (MarkdownPage page : MarkdownPage.below(installed, "")) {
      if (!FOR_CONTRIBUTORS.matcher(page.name()).matches()) {
        usedPaths(page)
            .filter(
                path -> committed.stream().anyMatch(file -> (file + "/").startsWith(path + "/")))
            .filter(path -> !Files.exists(installed.resolve(path)))
            .forEach(path -> missing.add(page.name() + ": " + path));
      }
    }
    assertThat(missing)
        .as("add the file to archive.xml, or say in that paragraph that it is in \"a checkout\"")
        .isEmpty();
  }

  /** The paths in its commands and code, except where the reader is sent to a checkout. */
  private static Stream<String> usedPaths(MarkdownPage page) {
    MarkdownPage forUsers =
        new MarkdownPage(page.name(), page.text().replaceAll("(?m)^.*\\ba checkout\\b.*$", ""));
    return Stream.concat(
            forUsers.codeSpans().stream(), forUsers.blocks().stream().map(MarkdownPage.Block::text))
        .flatMap(code -> RELATIVE_PATH.matcher(code.replace("/opt/tasuki/", "")).results())
        .map(found -> Path.of(found.group()).normalize().toString())
        .distinct();
  }

  @Test
  void theCommandAsTheDocumentsWriteItWorksInItsFolder() throws Exception {
    String typed = "cd \"$0\" && ./tasuki check docs/examples/node-drain.yaml";
    assertThat(run("", List.of("sh", "-c", typed, installed.toString()))).contains("no problems");
  }

  @Test
  void itHasEveryFileOfDeployAndWhatTheDemoFetchesItsProgramsWith() throws Exception {
    try (Stream<Path> files = Files.walk(MarkdownPage.CHECKOUT.resolve("deploy"))) {
      assertThat(files.map(MarkdownPage.CHECKOUT::relativize).toList())
          .allMatch(file -> Files.exists(installed.resolve(file)));
    }
    assertThat(
            List.of(
                "conda-forge",
                "debian",
                "kubernetes/build",
                "postgresql/fetch",
                "prometheus/fetch",
                "alertmanager/fetch"))
        .allMatch(script -> Files.isExecutable(installed.resolve("tools/programs/" + script)));
  }

  @Test
  void systemdTakesItsUnitsWithoutAComplaint() throws Exception {
    Path place = Files.createSymbolicLink(folder.resolve("opt"), installed);
    String analyze = OtherPrograms.fetch(TestTools::fetchSystemdAnalyze).toString();
    for (String unit : List.of("tasuki-worker.service", "tasuki-starter.service")) {
      String text = Files.readString(installed.resolve("systemd").resolve(unit));
      Path here =
          Files.writeString(folder.resolve(unit), text.replace("/opt/tasuki", place.toString()));
      assertThat(ProgramOutput.of(List.of(analyze, "verify", "--man=no", here.toString())))
          .isEqualTo(new ProgramOutput(0, ""));
    }
  }

  private static Path jre() {
    return folder.resolve("jre");
  }

  private static String tasuki(String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of(command()));
    command.addAll(List.of(arguments));
    return run("", command);
  }

  private static String command() {
    return installed.resolve("bin/tasuki").toString();
  }

  /** What it says, also of what is wrong. */
  private static String run(String javaOptions, List<String> command) throws Exception {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put("HOME", folder.resolve("home").toString());
    builder.environment().put("JAVA_HOME", jre().toString());
    builder.environment().put("JAVA_OPTS", javaOptions);
    builder.environment().put("LC_ALL", "C.UTF-8");
    builder.environment().remove("XDG_CACHE_HOME");
    return ProgramOutput.of(builder).text();
  }
}
