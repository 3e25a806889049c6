package dev.tasuki.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.e2e.NeedsAControlPlane;
import dev.tasuki.e2e.browser.Chromium;
import dev.tasuki.e2e.browser.Device;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.SandboxPorts;
import dev.tasuki.sandbox.scenario.FailureScenario;
import dev.tasuki.sandbox.scenario.OpenSandbox;
import dev.tasuki.sandbox.scenario.ScenarioFiles;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * One member with a phone fixes what an alert has found, as in {@code tasuki up}. The pages are
 * left as pictures in {@code target/pictures/night}.
 */
@ExtendWith(NeedsAControlPlane.class)
@OnlyInLongSuite
@Tag(LongSuite.CONSOLE)
final class NightFixIT {
  private static final Path PICTURES = Path.of("target/pictures/night");
  private static final Locale LANGUAGE = Locale.of(System.getProperty("tasuki.language", "en"));
  private static final String FIX = "#finding .offer button";
  private static final String APPROVE = "[data-order=approve] button";
  private static final int HEIGHT = 667;

  @TempDir private static Path folder;
  @AutoClose private static OpenSandbox up;
  @AutoClose private static Chromium chromium;
  private static Device phone;

  @BeforeAll
  static void start() throws IOException {
    Path home = Path.of(System.getProperty("tasuki.home", "../..")).toAbsolutePath().normalize();
    up =
        new OpenSandbox(
            new SandboxOptions(
                home,
                folder.resolve("up"),
                SandboxPorts.free(false),
                4,
                System.getenv(),
                _ -> {},
                false,
                0,
                SandboxOptions.Cluster.REAL,
                LANGUAGE),
            List.of());
    up.configure(
        List.of(),
        settings -> {
          settings.withObject("/console").put("enabled", true);
          for (String name : failures()) {
            FailureScenario scenario = ScenarioFiles.read(name);
            ObjectNode waits =
                settings
                    .withObject("/runbook-settings/" + scenario.runbook() + "/parameters")
                    .put("steady", "5s");
            if (scenario.params().filter(given -> given.has("hold")).isPresent()) {
              waits.put("hold", "5s");
            }
          }
          return settings;
        });
    up.startApplications();
    chromium = Chromium.start(Chromium.needed(), 375, HEIGHT);
    phone = new Device(chromium.page());
    phone.home(LANGUAGE.getLanguage(), "Asia/Tokyo");
    ConsoleSandbox.openLink(
        phone, Visitor.link(up.sandbox().starterUrl(), up.sandbox().person(DemoPerson.HANAKO)));
    phone.follow("form button");
  }

  static List<String> failures() {
    return List.of(
        System.getProperty(
                "tasuki.scenarios",
                "crashloop,workload-diagnose,lambda-failure-recover,image-pull-recover,load-balancer-recover")
            .split(",", -1));
  }

  @ParameterizedTest
  @MethodSource("failures")
  void twoTapsLeadFromTheLinkToTheFix(String scenario) throws IOException {
    OpenSandbox.Failure failure = up.bringAbout(scenario);
    String run =
        ConsoleLinks.runPath(
            failure.runs().stream()
                .filter(id -> id.startsWith(failure.runbook() + ":"))
                .findFirst()
                .orElseThrow());
    String row = "document.querySelector(\".failure:has([href='%s'])\")".formatted(run);
    open("/console");
    await("offers the fix", row + "?.querySelector('button')");
    look(scenario + "-first-page");

    open(run);
    assertThat(phone.holds("document.querySelector('#head .good')"))
        .as("a diagnosis is green")
        .isFalse();
    look(scenario + "-finding");
    if (scenario.equals("crashloop")) {
      pictureOfTheManual();
    }
    phone.follow(FIX);
    await("asks for approval", "document.querySelector('%s')".formatted(APPROVE));
    look(scenario + "-approval");
    assertThat(phone.holds("document.querySelector('#finding .cause')"))
        .as("the finding stands above the request")
        .isTrue();
    assertThat(
            phone.holds(
                "document.querySelector('%s').getBoundingClientRect().bottom + scrollY < document.querySelector('.side nav').getBoundingClientRect().top"
                    .formatted(APPROVE)))
        .as("Approve is in reach without scrolling")
        .isTrue();

    phone.follow(APPROVE);

    await(
        "ends with a change",
        "document.querySelector('#head :is(.badge.good, .badge.unverified)')");
    look(scenario + "-fixed");
    open("/console");
    await("no longer lists the failure", "!" + row);
  }

  @AfterAll
  static void theOtherPagesFitThePhone() throws IOException {
    for (String page : List.of("alerts", "history", "status", "incidents", "runbooks")) {
      open("/console/" + page);
      look(page);
    }
    // A scenario that needs other settings restarts the starter under an open page.
    assertThat(phone.page().errors()).allMatch(error -> error.contains("ERR_CONNECTION_REFUSED"));
  }

  private static void pictureOfTheManual() {
    Path pictures = Path.of(System.getProperty("tasuki.pictures", "target/pictures"));
    phone.picture(pictures.resolve("console-" + LANGUAGE.getLanguage() + ".png"), 1200, 620, 620);
    phone.screen(375, HEIGHT);
  }

  private static void open(String path) {
    phone.open(up.sandbox().starterUrl() + path);
  }

  /** The scenario's controllers act meanwhile. */
  private static void await(String what, String expression) {
    assertThat(
            Await.until(
                Duration.ofMinutes(4),
                () -> {
                  up.keepGoing();
                  return phone.holds(expression);
                }))
        .as(() -> "the page " + what + "; it shows:\n" + phone.page().text())
        .isTrue();
  }

  private static void look(String name) throws IOException {
    String file = name + "-" + LANGUAGE.getLanguage();
    phone.page().picture(PICTURES.resolve(file + "-phone.png"));
    assertThat(phone.scrollsSideways()).as(name).isFalse();
    String axe = System.getProperty("tasuki.axe", "");
    if (!axe.isEmpty()) {
      phone.page().evaluate(Files.readString(Path.of(axe)) + ";0");
      assertThat(
              phone
                  .page()
                  .evaluate(
                      "axe.run().then(it => it.violations.map(one => one.id + ' ' + one.nodes[0].html))"))
          .as(name)
          .isEmpty();
    }
    phone.picture(PICTURES.resolve(file + "-desk.png"), 1200, 720, 1_400);
    phone.screen(375, HEIGHT);
  }
}
