package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.browser.Chromium;
import dev.tasuki.e2e.browser.Page;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.runs.signed.ApprovalReference;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.SandboxPorts;
import dev.tasuki.slack.blockkit.StartOffer;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.values.json.Json;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A recovery on the page of the Slack fake, in a real browser; {@code tools/pictures} keeps the
 * pictures.
 */
@EnabledIfSystemProperty(
    named = "tasuki.browser",
    matches = "true",
    disabledReason = "needs Chromium; mvn verify -Pintegration,browser runs it")
final class SlackPageIT {
  @ParameterizedTest
  @ValueSource(strings = {"en", "ja"})
  void aPersonFillsInAFormApprovesAndRetriesAHeldStep(String language, @TempDir Path folder)
      throws Exception {
    try (Sandbox sandbox =
            Sandbox.start(
                new SandboxOptions(
                    TestingTasuki.home(),
                    folder,
                    SandboxPorts.free(false),
                    6,
                    System.getenv(),
                    _ -> {},
                    false,
                    0,
                    SandboxOptions.Cluster.FAKE,
                    Locale.of(language)));
        Chromium browser =
            Chromium.start(
                Chromium.find().orElseThrow(() -> new AssertionError(Chromium.MISSING)),
                900,
                1500)) {
      Page page = browser.page();
      SeenInSlack seen = new SeenInSlack(sandbox);
      seen.slack().waitLonger();
      Recovery recovery = Recovery.ofSomeNode(sandbox);
      BiConsumer<String, String> picture =
          (name, selector) ->
              page.picture(
                  Path.of(
                      System.getProperty("tasuki.pictures", "target/pictures"),
                      "slack-%s-%s.png".formatted(name, language)),
                  selector);
      String run = recovery.alert();
      page.open(sandbox.slack().url());
      element(page, "article");
      type(page, "#locale", language.equals("ja") ? "ja-JP" : "en-US");
      seen.message(run, "◔");
      element(page, button(ApprovalReference.APPROVE));
      assertThat(page.evaluate(element(page, "article:has(.danger) a") + ".href").asText())
          .containsPattern("/console/runs/|/[-0-9a-f]{36}/user-metadata$");
      picture.accept("question", "article:has(.danger)");

      click(page, "#command button");
      element(page, "#view .row");
      picture.accept("home", "#view");
      type(page, "#view input", "KubeNodeNotReady");
      click(page, "#view footer .primary");
      click(page, "#view " + button(StartOffer.ACTION) + "[data-value*='node-replace']");
      type(page, "[data-field='parameter:node'] input", recovery.node());
      type(page, "[data-field='parameter:patience'] input", "2h");
      click(page, "#view input[value=execute]");
      click(page, "#view footer .primary");
      element(page, "#view .wrong");
      picture.accept("form", "#view");
      type(page, "[data-field='parameter:patience'] input", "5m");
      click(page, "#view footer .primary");
      element(page, "[data-field=name]");
      picture.accept("plan", "#view");
      click(page, "#cancel");

      sandbox
          .aws()
          .play(
              "faults: [{ operation: 'autoscaling:TerminateInstanceInAutoScalingGroup', fault: denied, times: 1 }]");
      page.evaluate("window.confirm = () => true");
      click(page, button(ApprovalReference.APPROVE));
      element(page, button(RunButtons.way("retry")));
      seen.as(DemoPerson.HANAKO).awaitTold("");
      seen.slack().cancel(sandbox.person(DemoPerson.HANAKO).slackUser());
      element(page, "#modal:empty");
      picture.accept("held", "article:has(" + button(RunButtons.way("retry")) + ")");
      click(page, button(RunButtons.way("retry")));
      click(page, "#view footer .primary");
      assertThat(recovery.awaitEnd(run).state()).isEqualTo(RunState.DONE);
      page.awaitText("●");
      seen.message(run, language.equals("ja") ? "再試行: hanako" : "tried again by hanako");
      seen.slack().cancel(sandbox.person(DemoPerson.HANAKO).slackUser());
      element(page, "#modal:empty");
      picture.accept("finished", "article");
      new IncidentPictures(
              sandbox,
              page,
              language,
              folder,
              Path.of(System.getProperty("tasuki.pictures", "target/pictures")))
          .take();
      assertThat(page.errors()).allMatch(error -> error.contains("favicon"));
    }
  }

  private static String button(String action) {
    return "[data-action='" + action + "']";
  }

  /** Waits for it; the expression that finds it. */
  private static String element(Page page, String selector) {
    String found = "document.querySelector(" + Json.write(selector) + ")";
    page.await("has " + selector, found);
    return found;
  }

  private static void click(Page page, String selector) {
    page.evaluate(element(page, selector) + ".click()");
  }

  private static void type(Page page, String selector, String text) {
    page.evaluate(
        "Object.assign(%s, { value: %s }).dispatchEvent(new Event('change', { bubbles: true }))"
            .formatted(element(page, selector), Json.write(text)));
  }
}
