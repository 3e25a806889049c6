package dev.tasuki.values.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sentences about a run leave its target out if it has none. */
class WithoutTargetTest {
  @ParameterizedTest
  @CsvSource({
    "alerting.test.starts, 2",
    "chat.run.title, 2",
    "chat.question.where, 1",
    "chat.confirm.text, 1",
    "chat.wait.held, 1",
    "chat.wait.frozen, 1",
    "chat.wait.form, 1",
    "chat.wait.paused, 1",
    "chat.wait.over, 1",
    "chat.wait.page, 1",
    "chat.wait.untold, 1",
    "cli.describe.target, 0",
    "cli.failures.head, 1",
    "dialog.home.since, 1",
    "incidents.report.change.made, 0",
    "log.run, 1",
    "notices.slack.breaker.storm, 1",
    "notices.slack.breaker.loop, 1",
    "notices.webhook.approval, 1",
    "notices.webhook.held, 1",
    "notices.webhook.left-open, 1",
    "notices.webhook.form, 1",
    "notices.webhook.ended, 1",
    "planned.scope, 1",
    "temporal-ui.run.head, 2",
    "web.approve.about, 0",
    "policy.not-on-target, 2",
    "policy.nobody, 1",
    "left-open.page, 1",
    "obstacle.run.titled, 1",
    "obstacle.rollback.titled, 2",
    "scheduled.subject-on, 1",
    "standing.no-rule, 1",
    "standing.no-schedule, 1",
    "run.last-known, 2",
    "breaker.closed, 1",
    "breaker.storm, 1",
    "breaker.loop, 1",
    "breaker.not-open-on-target, 1",
    "breaker.target-storm, 1",
    "system.none, 1",
    "system.several, 1",
    "policy.no-owner, 0",
    "policy.owner-missing, 0",
    "page.summary, 3",
    "policy.other-targets, 3"
  })
  void aSentenceNamesATargetOnlyIfThereIsOne(String key, int target) {
    Object[] arguments = Collections.nCopies(5, "7").toArray();
    for (Locale language : new Locale[] {Locale.ENGLISH, Locale.JAPANESE}) {
      arguments[target] = "prod-a";
      assertThat(Text.of(key, arguments).in(language)).contains("prod-a").doesNotContain("{", "|");
      arguments[target] = "none";
      assertThat(Text.of(key, arguments).in(language)).doesNotContain("none", "{", "|", "  ");
    }
  }

  @Test
  void otherArgumentsAreData() {
    assertThat(Text.of("notices.webhook.form", "none {1,select,none#a|b}", "none").english())
        .isEqualTo("Answer needed: none {1,select,none#a|b}");
  }
}
