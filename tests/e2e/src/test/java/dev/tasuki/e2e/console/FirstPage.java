package dev.tasuki.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.sandbox.process.Await;
import java.time.Duration;
import java.util.stream.Stream;

/** What a user does who begins at the console's first page, without a browser. */
public final class FirstPage {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final Visitor visitor;

  /** Signs in by the link in what {@code tasuki open} has printed. */
  public FirstPage(String site, String printed) {
    visitor = new Visitor(site);
    String link = printed.lines().filter(line -> line.startsWith("http")).findFirst().orElseThrow();
    assertThat(visitor.post(Visitor.withoutOrigin(link), "").status()).isEqualTo(303);
  }

  /** The text of the row about this object, once it has these words. */
  public String awaitRow(String object, String words) {
    var _ = Await.until(PATIENCE, () -> row(object).contains(words));
    assertThat(row(object))
        .as(() -> visitor.get("/console").text() + visitor.get("/console/alerts").text())
        .contains(words);
    return row(object).replaceAll("<[^>]*>", " ").replaceAll("\\s+", " ");
  }

  /** Clicks the fix in that row, and gives the address of its approval request. */
  public String openFix(String object) {
    String run = press(object);
    awaitRequest(run);
    return run;
  }

  /** Clicks the fix in that row, and gives the address that it leads to. */
  public String press(String object) {
    var _ = awaitRow(object, "name=\"offer\"");
    String row = row(object);
    Visitor.Form fix =
        visitor.get("/console").forms().stream()
            .filter(
                form -> form.fields().containsKey("offer") && row.contains(form.fields().get("of")))
            .findFirst()
            .orElseThrow();
    return visitor.submit(fix).path();
  }

  public void approve(String run) {
    awaitRequest(run);
    var _ = visitor.submit(visitor.get(run).form("approve"));
  }

  private void awaitRequest(String run) {
    var _ = Await.until(PATIENCE, () -> visitor.get(run).html().contains("data-order=\"approve\""));
    assertThat(visitor.get(run).html())
        .as(() -> visitor.get(run).text())
        .contains("data-order=\"approve\"");
  }

  private String row(String object) {
    return Stream.of(visitor.get("/console").html().split("class=\"[^\"]*\\bfailure\\b", -1))
        .skip(1)
        .filter(row -> row.contains(object))
        .findFirst()
        .orElse("");
  }
}
