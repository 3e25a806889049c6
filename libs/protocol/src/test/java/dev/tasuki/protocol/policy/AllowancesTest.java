package dev.tasuki.protocol.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.configuration.policy.Allowance;
import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.util.List;
import org.junit.jupiter.api.Test;

class AllowancesTest {
  private static final Person AIKO = new Person("aiko", List.of("@sre"));
  private static final Person BEN = new Person("ben", List.of("@dev"));
  private static final Person ALERT = new Person("alert:main", List.of());

  private static Allowances of(Allowance... rules) {
    return new Allowances(List.of(rules));
  }

  private static Allowance rule(
      List<String> verbs, List<String> runbooks, List<String> environments, String... who) {
    return new Allowance(verbs, runbooks, environments, List.of(who));
  }

  @Test
  void withoutARuleEverythingButExecuteIsOpen() {
    for (Verb verb : Verb.values()) {
      assertThat(of().may(AIKO, verb, "node-replace", "a", "staging"))
          .as(verb.word())
          .isEqualTo(verb != Verb.EXECUTE);
    }
  }

  @Test
  void whoeverMayExecuteMayReloadUntilARuleNamesIt() {
    Allowance execute = rule(List.of("execute"), List.of("node-replace"), List.of(), "@sre");
    of(execute).checkReload(AIKO);
    assertThatThrownBy(() -> of().checkReload(AIKO)).hasMessageContaining("verbs: [reload]");
    Allowance others = rule(List.of("reload"), List.of(), List.of(), "@operators");
    assertThatThrownBy(() -> of(execute, others).checkReload(AIKO))
        .hasMessageContaining("may not reload");
  }

  @Test
  void aRuleAllowsItsVerbsForItsRunbooksAndEnvironmentsAlone() {
    Allowances rules =
        of(rule(List.of("execute"), List.of("node-replace"), List.of("staging"), "@sre"));
    assertThat(rules.may(AIKO, Verb.EXECUTE, "node-replace", "a", "staging")).isTrue();
    assertThat(rules.may(AIKO, Verb.EXECUTE, "node-replace", "a", "production")).isFalse();
    assertThat(rules.may(AIKO, Verb.EXECUTE, "node-drain", "a", "staging")).isFalse();
    assertThat(rules.may(BEN, Verb.EXECUTE, "node-replace", "a", "staging")).isFalse();
    assertThat(rules.may(BEN, Verb.COMMAND, "node-replace", "a", "staging")).isTrue();
  }

  @Test
  void aVerbThatARuleNamesIsClosedToEverybodyElse() {
    Allowances rules = of(rule(List.of("command"), List.of(), List.of("production"), "@sre"));
    assertThat(rules.may(AIKO, Verb.COMMAND, "any", "a", "production")).isTrue();
    assertThat(rules.may(BEN, Verb.COMMAND, "any", "a", "production")).isFalse();
    assertThat(rules.may(AIKO, Verb.COMMAND, "any", "a", "staging")).isFalse();
  }

  @Test
  void aPersonAndAnIntegrationAreNamedByTheirName() {
    Allowances rules =
        of(
            rule(List.of("execute"), List.of(), List.of(), "ben"),
            rule(List.of("execute"), List.of(), List.of("staging"), "alert:main"));
    assertThat(rules.may(BEN, Verb.EXECUTE, "any", "a", "production")).isTrue();
    assertThat(rules.may(ALERT, Verb.EXECUTE, "any", "a", "staging")).isTrue();
    assertThat(rules.may(ALERT, Verb.EXECUTE, "any", "a", "production")).isFalse();
  }

  @Test
  void aRefusalSaysWhoWhatWhereAndWhatToDo() {
    assertThatThrownBy(() -> of().check(AIKO, Verb.EXECUTE, "node-replace", "a", "production"))
        .isInstanceOfSatisfying(
            RunbookException.class, e -> assertThat(e.error()).isEqualTo(RunbookError.NOT_ALLOWED))
        .hasMessage(
            "\"aiko\" may not execute \"node-replace\" in environment \"production\"; a rule under"
                + " policy.may in tasuki.yml has to allow it:"
                + " { verbs: [execute], runbooks: [node-replace], targets: [a], who: [\"aiko\"] }");
  }

  @Test
  void withoutARuleForCommandsOnlyThoseMayCommandWhoMayStart() {
    Allowances rules =
        of(
            rule(List.of("execute"), List.of(), List.of("production"), "@sre"),
            rule(List.of("execute"), List.of(), List.of("staging"), "@dev"));
    Person ofNoGroup = new Person("emi", List.of());

    assertThat(rules.mayCommand(AIKO, "node-replace", "a", "production", "execute")).isTrue();
    assertThat(rules.mayCommand(BEN, "node-replace", "a", "staging", "execute")).isTrue();
    assertThat(rules.mayCommand(BEN, "node-replace", "a", "production", "diagnose")).isTrue();
    assertThat(rules.mayCommand(BEN, "node-replace", "a", "production", "execute")).isFalse();
    assertThat(rules.mayCommand(BEN, "node-replace", "a", "production", "")).isFalse();
    assertThatThrownBy(
            () -> rules.checkCommand(ofNoGroup, "node-replace", "a", "production", "execute"))
        .hasMessageContaining("may not command its runs");
  }

  @Test
  void aRuleForCommandsAloneDecidesWhoMayCommand() {
    Allowances rules =
        of(
            rule(List.of("execute"), List.of(), List.of(), "@sre"),
            rule(List.of("command"), List.of(), List.of(), "@dev"));

    assertThat(rules.mayCommand(BEN, "node-replace", "a", "production", "execute")).isTrue();
    assertThat(rules.mayCommand(AIKO, "node-replace", "a", "production", "execute")).isFalse();
  }
}
