package dev.tasuki.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.WebUi;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.e2e.browser.Chromium;
import dev.tasuki.e2e.browser.Page;
import dev.tasuki.e2e.console.Visitor;
import java.net.URI;

/** What members see of one finished run of {@code flag-off} in the Web UI of a server. */
record ServedWebUi(String origin, String run) {
  private static final String NAMESPACE = WebUi.PATH + "/api/v1/namespaces/default";

  /** Signs in with a link of {@code tasuki open}, and goes on by clicks. */
  void assertReadInBrowser(String signInLink) {
    try (Chromium browser = Chromium.start(Chromium.needed(), 1280, 1000)) {
      Page page = browser.page();
      // Without this cookie, the first page would reload itself in the browser's zone.
      page.open(origin + ConsoleLinks.ROOT + "/assets/console.css");
      page.await("is at the console", "location.pathname.endsWith('.css')");
      var _ =
          page.evaluate(
              "document.cookie = `tasuki-zone=${Intl.DateTimeFormat().resolvedOptions().timeZone}; path=/console`");
      page.open(signInLink);
      click(page, "form button");
      page.await("is signed in", "location.pathname === '/console'");
      page.open(origin + ConsoleLinks.runPath(run));
      click(page, "a[href*=\"/temporal/\"]");
      page.await(
          "shows the details",
          "document.querySelector('#user-metadata-current-details')?.contentDocument"
              + "?.body?.innerText.includes('Switch the checkout off')");
      click(page, "#timeline-tab");
      page.await(
          "shows the decoded input", "document.body?.innerText.includes('definitionDigest')");
      assertThat(page.evaluate("fetch('/console').then(() => 'read', () => 'blocked')").asText())
          .isEqualTo("blocked");
    }
  }

  void assertOnlyRead(String signInLink) {
    Visitor member = signedIn(signInLink);
    assertThat(member.get(NAMESPACE + "/workflows").html())
        .contains(run)
        .doesNotContain("\"tasuki-");
    assertThat(member.get(ofRun("/history")).html())
        .contains("EVENT_TYPE_ACTIVITY_TASK_COMPLETED")
        .doesNotContain("tasuki-key");
    assertThat(member.get(link()).header("Location")).matches(".*/[-0-9a-f]{36}/user-metadata");
    assertThat(member.get(ofRun("/history?next_page_token=AAAA")).status()).isEqualTo(400);
    assertThat(member.post(ofRun("/terminate"), "{}").html()).contains("only reads");
    assertThat(member.post(NAMESPACE + "/workflows/new", "{}").html()).contains("only reads");
    String longest = WebUi.encoded("あ".repeat(8_000) + "<script>");
    assertThat(member.get(WebUi.PATH + "/render?content=" + longest).html())
        .contains("あ&lt;script&gt;");
  }

  void assertHiddenFrom(String signInLink) {
    assertThat(new Visitor(origin).get(ofRun("")).header("Location")).contains("/sign-in");
    Visitor member = signedIn(signInLink);
    assertThat(member.get(NAMESPACE + "/workflows").html()).isEqualTo("{}");
    assertThat(member.get(NAMESPACE + "/workflow-count").html()).isEqualTo("{}");
    assertThat(member.get(link()).status()).as("no redirect names its execution").isEqualTo(200);
    assertThat(member.get(ofRun("")).status()).isEqualTo(404);
    assertThat(member.get(ofRun("/history")).status()).isEqualTo(404);
    assertThat(member.get(ofRun("/history-reverse")).status()).isEqualTo(404);
    assertThat(member.post(ofRun("/query/view"), "{}").status()).isEqualTo(404);
  }

  private String link() {
    return ofRun("").replace("/api/v1", "");
  }

  private String ofRun(String rest) {
    return NAMESPACE + "/workflows/" + WebUi.encoded(run) + rest;
  }

  private Visitor signedIn(String link) {
    Visitor visitor = new Visitor(origin);
    URI address = URI.create(link);
    assertThat(visitor.post(address.getRawPath() + "?" + address.getRawQuery(), "").status())
        .isEqualTo(303);
    return visitor;
  }

  private static void click(Page page, String selector) {
    String element = "document.querySelector('" + selector + "')";
    page.await("has " + selector, element);
    var _ = page.evaluate(element + ".click()");
  }
}
