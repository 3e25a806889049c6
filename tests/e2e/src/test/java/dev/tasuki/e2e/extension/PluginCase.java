package dev.tasuki.e2e.extension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.installation.Release;
import dev.tasuki.e2e.console.Visitor;
import dev.tasuki.e2e.install.SharedRelease;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;

/**
 * The project of {@code tasuki new action}. The worker is killed in one run's change, and comes
 * back with a new jar. A second run has requested its approval with the old jar.
 */
final class PluginCase implements ExtensionCase {
  private static final String TOKEN = "example-token";
  private static final String JAR = "shop/target/plugins/shop.jar";
  private static final String LIBRARY =
      """
      <dependency>
        <groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>2.12.1</version>
      </dependency>
      """;

  private final int port = Ports.free();
  private final String service = "http://127.0.0.1:" + port;
  private final FlagRelay relay;
  private String interrupted = "";
  private String waiting = "";

  PluginCase() throws IOException {
    relay = new FlagRelay(service);
  }

  @Override
  public void prepare(TeamInstallation team) throws IOException {
    team.tasuki("new", "action", "shop");
    team.tasuki("sdk", "install");
    for (String ending : List.of(".jar", ".pom", "-sources.jar", "-javadoc.jar")) {
      String name = "/tasuki-sdk-" + Release.VERSION + ending;
      assertThat(team.file("repository/dev/tasuki/tasuki-sdk/" + Release.VERSION + name))
          .hasSameBinaryContentAs(team.released("sdk" + name));
    }
    assertThat(team.maven(team.file("shop"), "package")).containsPattern("Tests run: [1-9]");

    Files.copy(team.file(JAR), Files.createDirectory(team.file("plugins")).resolve("shop.jar"));
    team.configure(
        Files.readString(team.file("shop/tasuki.yml"))
            .split("\n\n", 2)[0]
            .concat("\n")
            .replace("target/plugins", "plugins")
            .replace("http://127.0.0.1:8765", relay.url()));
    team.variable("FLAG_TOKEN", TOKEN);
    // On a busy machine, the run must not end before it is undone.
    edit(team.file("shop/runbooks/shop-enable.yaml"), "wait: 5m", "wait: 1h");
    team.addRunbooks(team.file("shop/runbooks"));
    ChildProcess fake =
        team.launch(
            "flag-service",
            "env",
            "JDK_JAVA_OPTIONS=" + SharedRelease.QUICK_JVM,
            System.getProperty("java.home") + "/bin/java",
            team.file("shop/src/test/java/com/example/actions/FakeFlagService.java").toString(),
            String.valueOf(port));
    fake.awaitReady(
        TeamInstallation.PATIENCE, () -> contentOf(fake.log().toFile()).contains(service));
  }

  /** Adds half of a jar, as an interrupted copy leaves it. */
  void addBrokenJar(TeamInstallation team) throws IOException {
    byte[] whole = Files.readAllBytes(team.file(JAR));
    Files.write(team.file("plugins/broken.jar"), Arrays.copyOf(whole, whole.length / 2));

    ProgramOutput check = team.attempt("check", "--config", "tasuki.yml");
    assertThat(check.text()).contains("broken.jar").doesNotContain("shop-enable");
    assertThat(check.code()).isOne();
  }

  @Override
  public void reachMidChange(TeamInstallation team) throws InterruptedException {
    waiting = team.start("shop-enable", "flag=search");
    interrupted = team.start("shop-enable", "flag=checkout");
    team.await(waiting, view -> !view.open().approvals().isEmpty());
    assertFlag("checkout", false, 0);
    assertThat(team.approveInConsole(interrupted)).contains("Turns checkout on.");
    relay.awaitChange();
  }

  /** The new version has the same contracts, and needs a library that must be in its jar. */
  @Override
  public void whileWorkerIsDown(TeamInstallation team) throws IOException {
    assertFlag("checkout", true, 1);
    edit(team.file("shop/pom.xml"), "</dependencies>", LIBRARY + "</dependencies>");
    edit(
        team.file("shop/src/main/java/com/example/actions/Flag.java"),
        "Json.parse(response.body()).as(Flag.class)",
        "new com.google.gson.Gson().fromJson(response.body(), Flag.class)");
    team.maven(team.file("shop"), "-Dmaven.test.skip", "package");
    Files.copy(team.file(JAR), team.file("plugins/shop.jar"), StandardCopyOption.REPLACE_EXISTING);
  }

  @Override
  public void finish(TeamInstallation team) {
    assertThatTheNewJarAsksAgain(team);

    team.await(interrupted, PluginCase::isVerified);
    assertFlag("checkout", true, 1);
    team.tasuki("abort", interrupted, "--undo", "--reason", "test");
    team.await(interrupted, view -> view.progress().ended().isPresent());
    assertFlag("checkout", false, 2);
  }

  private void assertThatTheNewJarAsksAgain(TeamInstallation team) {
    team.approveInConsole(waiting);
    RunView again =
        team.await(
            waiting,
            view -> view.open().approvals().stream().anyMatch(request -> request.revision() > 1));
    assertThat(Text.inEnglish(again.open().approvals().getFirst().differenceTexts()))
        .singleElement()
        .asString()
        .contains("sha256:");
    assertFlag("search", false, 0);

    team.approveInConsole(waiting);
    team.await(waiting, PluginCase::isVerified);
    assertFlag("search", true, 1);
  }

  private static boolean isVerified(RunView view) {
    return view.steps().stream()
        .anyMatch(step -> step.path().equals("verify") && step.state() == StepState.DONE);
  }

  private void assertFlag(String flag, boolean on, int changes) {
    assertThat(new Visitor(service).get("/flag/" + flag, "Authorization", "Bearer " + TOKEN).html())
        .startsWith("{\"on\":" + on + ",\"version\":" + changes + ",");
  }

  private static void edit(Path file, String from, String to) throws IOException {
    assertThat(file).content().contains(from);
    Files.writeString(file, Files.readString(file).replace(from, to));
  }

  @Override
  public void close() {
    relay.close();
  }
}
