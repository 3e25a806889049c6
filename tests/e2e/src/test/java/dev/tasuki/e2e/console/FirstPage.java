package dev.tasuki.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.processes.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What a user does who begins at the console's first page, without a browser. */
public final class FirstPage {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final Visitor visitor;

  /** For a visitor who has signed in. */
  public FirstPage(Visitor visitor) {
    this.visitor = visitor;
  }

  /** Signs in by the link in what {@code tasuki open} has printed. */
  public FirstPage(String site, String printed) {
    visitor = new Visitor(site);
    String link = printed.lines().filter(line -> line.startsWith("http")).findFirst().orElseThrow();
    assertThat(visitor.post(Visitor.withoutOrigin(link), "").status()).isEqualTo(303);
  }

  /** The text of the row about this object, once it has these words. */
  public String awaitRow(String object, String words) {
    return row(awaitPage(object, words), object).replaceAll("<[^>]*>", " ").replaceAll("\\s+", " ");
  }

  /** Clicks the fix in that row, and gives the address of its approval request. */
  public String openFix(String object) {
    String run = press(object);
    awaitRequest(run);
    return run;
  }

  /** Clicks the fix in that row, and gives the address that it leads to. */
  public String press(String object) {
    Visitor.Seen page = awaitPage(object, "name=\"offer\"");
    String row = row(page, object);
    Visitor.Form fix =
        page.forms().stream()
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

  /** On a busy machine, the next answer may say that the failures are still being read. */
  private Visitor.Seen awaitPage(String object, String words) {
    List<Visitor.Seen> seen = new ArrayList<>();
    boolean found =
        Await.until(
            PATIENCE,
            () -> {
              seen.add(visitor.get("/console"));
              return row(seen.getLast(), object).contains(words);
            });
    assertThat(found)
        .withFailMessage(() ->
            "no row of %s has %s: %s %s"
                .formatted(
                    object, words, seen.getLast().text(), visitor.get("/console/alerts").text()))
        .isTrue();
    return seen.getLast();
  }

  private static String row(Visitor.Seen page, String object) {
    return Stream.of(page.html().split("class=\"[^\"]*\\bfailure\\b", -1))
        .skip(1)
        .filter(row -> row.contains(object))
        .findFirst()
        .orElse("");
  }
}
