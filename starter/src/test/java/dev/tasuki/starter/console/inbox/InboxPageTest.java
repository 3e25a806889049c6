package dev.tasuki.starter.console.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.api.OpenFailure;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.starter.console.PageWords;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.console.form.FormValues;
import dev.tasuki.starter.failure.OpenFailures;
import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class InboxPageTest {
  private static final Instant NOW = Instant.parse("2026-11-22T03:00:00Z");
  private static final String CAUSE =
      "Deployment/api is scaled to 0 replicas, so Service/api has no endpoints.";
  private static final RunSummary RUN =
      new RunSummary(
          "workload-diagnose:prod-a:1",
          "workload-diagnose",
          "prod-a",
          "done",
          "diagnose",
          "alert:main",
          NOW,
          Optional.of(NOW),
          "",
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());
  private static final InboxPage.Item APPROVAL =
      new InboxPage.Item(
          RUN,
          "approval",
          "Drain node-1?",
          "Replace a node",
          "production",
          "disruptive",
          List.of("@sre"),
          Optional.empty(),
          false,
          NOW);

  private boolean read = true;
  private Optional<Duration> age = Optional.empty();

  @Test
  void whatWaitsForTheReaderStandsAboveTheFailuresAndAnEmptyInboxBelow() {
    List<OpenFailure> broken = List.of(offering("workload-diagnose"));
    assertThat(page(broken, List.of(APPROVAL)))
        .containsSubsequence("Waiting for you 1", "Drain node-1?", "Broken now");
    assertThat(page(broken, List.of())).containsSubsequence("Broken now", "Waiting for you 0");
  }

  @Test
  void aRowSaysItsFailureOnceAndPromisesAChangeOnlyForAFix() {
    assertThat(page(List.of(offering("workload-diagnose")), List.of()))
        .containsOnlyOnce(CAUSE)
        .containsOnlyOnce("Basis: It began with the &lt;failures&gt;.")
        .contains("ApiErrors ×2", "what will change")
        .doesNotContain("Find out why");
    assertThat(page(List.of(offering("incident-initial-response")), List.of()))
        .doesNotContain("what will change");
  }

  @Test
  void onlyACurrentStateLooksCalm() {
    String[] calm = {"Waiting for you 0", "No approval request", "No alert of"};
    assertThat(page(List.of(), List.of())).contains(calm);

    age = Optional.of(Duration.ofMinutes(3));
    assertThat(page(List.of(), List.of())).contains("Last read 3 min ago").doesNotContain(calm);
    assertThat(page(List.of(offering("workload-diagnose")), List.of(APPROVAL)))
        .contains(CAUSE, "Drain node-1?");

    age = Optional.empty();
    read = false;
    assertThat(page(List.of(), List.of()))
        .contains("There may be failures", "Waiting for you ?")
        .doesNotContain(calm);
  }

  private static OpenFailure offering(String runbook) {
    return new OpenFailure(
        RUN,
        "Find out why",
        "production",
        NOW,
        List.of("ApiErrors"),
        "shop/Deployment/api",
        "GET / answers 502.",
        CAUSE,
        Optional.of("It began with the <failures>."),
        List.of(new FixOffer(0, runbook, new TreeMap<>(), Optional.empty())),
        Optional.empty(),
        Optional.of(CAUSE),
        List.of(new OpenFailure.AlertCount("ApiErrors", 2, RUN.id())));
  }

  private <T> LastKnown<T> known(T value) {
    return new LastKnown<>(Optional.of(value).filter(_ -> read), age, Optional.empty());
  }

  private String page(List<OpenFailure> failures, List<InboxPage.Item> items) {
    OpenProblems problems =
        new OpenProblems(
            known(new OpenFailures.Found(failures, false, List.of())),
            known(List.of()),
            known(List.of()),
            known(List.of()),
            known(List.of()));
    InboxPage page =
        new InboxPage(problems, known(items), false, items, items.size(), 0, false, false);
    Visit visit =
        new Visit(
            new Person("taro", List.of()),
            new PageWords(Locale.ENGLISH, ZoneOffset.UTC, NOW),
            "/console",
            FormValues.NONE,
            FormValues.NONE,
            "",
            Optional.empty());
    StringOutput html = new StringOutput();
    TemplateEngine.createPrecompiled(ContentType.Html)
        .render("inbox.jte", Map.of("visit", visit, "page", page), html);
    return html.toString().replaceAll("<[^>]*>", " ").replaceAll("\\s+", " ");
  }
}
