package dev.tasuki.activities.dispatch;

import static dev.tasuki.activities.dispatch.RefusedCalls.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.kubernetes.view.AnswerLimits;
import dev.tasuki.activities.outbound.KnownSecrets;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Keeping;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.values.altered.Alteration;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What travels of an answer, and what does not. */
final class AnswersTest {
  private static final String LONG = "x".repeat(Answers.ANSWER_BYTES);
  private final Answers none = new Answers(Optional.empty());

  private static ContractFacts facts(String action, ActionCall call) {
    return StandardCatalogue.get().find(action).orElseThrow().facts(call.input());
  }

  private static ActionAnswer cordoned(String by) {
    SortedMap<String, Object> output = new TreeMap<>();
    output.put("changed", true);
    output.put("cordonedBy", by);
    return new ActionAnswer(output, true);
  }

  private static ActionCall keeping(String expression, Optional<String> evidence) {
    SortedMap<String, Expression> keep = new TreeMap<>();
    keep.put("n", new Expression(expression));
    SortedMap<String, Object> variables = new TreeMap<>();
    variables.put("params", new TreeMap<>(Map.of("extra", 2L)));
    return Calls.of("node", "n1").keeping(Optional.of(new Keeping(keep, variables, evidence)));
  }

  private ActionAnswer changed(Answers answers, ActionCall call, String by) {
    return answers.reduced(cordoned(by), facts("kubernetes.cordon", call), call);
  }

  @Test
  void onlyWhatIsKeptTravels() {
    ActionAnswer answer =
        changed(none, keeping("size(result.cordonedBy) + params.extra", Optional.empty()), LONG);
    assertThat(answer.kept()).isTrue();
    assertThat(answer.output()).containsOnlyKeys("n").containsEntry("n", LONG.length() + 2L);
  }

  @Test
  void whatTheSharedFunctionsAlterIsRecordedAndWhatTheyLeaveIsNot() {
    ActionAnswer answer =
        Answers.recorded(() ->
            new ActionHandler.Outcome<>(
                Map.of(
                    "masked", "It said: " + Masks.over("password=hunter2x"),
                    "known", new KnownSecrets(List.of("tok-123")).removedFrom("a tok-123"),
                    "cut", ShortText.of("a long sentence", 7),
                    "lineEnds", OutsideText.lines("a\r\nb", 10),
                    "items", AnswerLimits.some(Collections.nCopies(101, "a")),
                    "allItems", AnswerLimits.some(Collections.nCopies(100, "b")),
                    "whole", OutsideText.lines(Masks.over("Wait…\n"), 10)),
                false));

    assertThat(answer.alterations().parts())
        .containsOnlyKeys("masked", "known", "cut", "lineEnds", "items");
  }

  @Test
  void aMarkThatTheTargetItselfWroteIsReal() {
    assertThat(
            Answers.recorded(() ->
                    new ActionHandler.Outcome<>(
                        Map.of("text", Masks.over("*** [secret] ***")), false))
                .altered())
        .isEmpty();
  }

  @Test
  void theRecordOfThousandsOfMaskedItemsStaysSmallAndKeepsTheirNamesUsable() {
    List<?> items = Collections.nCopies(5_000, Map.of("name", "a", "env", List.of("(hidden)")));
    Alterations altered =
        Answers.recorded(() -> new ActionHandler.Outcome<>(Map.of("items", items), false))
            .alterations()
            .bounded();

    assertThat(Json.write(altered)).hasSizeLessThan(300);
    assertThat(altered.part("items").part(4_999).parts()).containsOnlyKeys("env");
  }

  @Test
  void aKeptValueIsAlteredOnlyIfItIsComputedFromAnAlteredField() {
    ActionAnswer answer =
        cordoned("***")
            .withAlterations(Alterations.at(List.of("cordonedBy"), Alteration.Kind.MASKED));
    ActionCall computed = keeping("size(result.cordonedBy)", Optional.empty());
    ContractFacts facts = facts("kubernetes.cordon", computed);

    assertThat(none.reduced(answer, facts, computed).alterations().parts()).containsOnlyKeys("n");
    assertThat(none.reduced(answer, facts, keeping("result.changed", Optional.empty())).altered())
        .isEmpty();
  }

  @Test
  void theWholeAnswerIsSealedAndOnlyItsDigestTravels(@TempDir Path folder) throws Exception {
    PayloadFolder store = new PayloadFolder(folder);
    ActionAnswer answer =
        changed(new Answers(Optional.of(store)), keeping("1", Optional.of("Before")), "taro");
    byte[] sealed = store.get(answer.evidence().orElseThrow()).orElseThrow();
    assertThat(new String(sealed, StandardCharsets.UTF_8)).contains("Before").contains("taro");
    assertThat(Json.write(answer)).doesNotContain("taro");
  }

  @Test
  void aChangeThatCannotBeSealedIsAnsweredWhole() {
    ActionAnswer answer = changed(none, keeping("1", Optional.of("Before")), "taro");
    assertThat(answer.kept()).isFalse();
    assertThat(answer.evidence()).isEmpty();
    assertThat(answer.output()).containsEntry("cordonedBy", "taro");
  }

  @Test
  void aReadThatCannotBeSealedFails() {
    ActionCall call = Calls.of("kind", "Node").keeping(keeping("1", Optional.of("B")).keeping());
    assertRefused(
        RunbookError.EVIDENCE_LOST,
        () ->
            none.reduced(
                new ActionAnswer(new TreeMap<>(), false), facts("kubernetes.list", call), call));
  }

  @Test
  void whatCannotBeKeptOfAChangeHidesNotThatItHappened() {
    ActionAnswer answer = changed(none, keeping("result.nothing", Optional.empty()), "taro");
    assertThat(answer.changed()).isTrue();
    assertThat(answer.flawText().orElseThrow().english()).contains("result.nothing");
    assertThat(answer.output()).isEmpty();
  }

  @Test
  void whatIsTooLargeSaysSoBeforeItTravels() {
    assertThatThrownBy(() -> changed(none, Calls.of("node", "n1"), LONG))
        .hasMessageContaining("write \"keep\" beside it")
        .hasMessageContaining("evidence: { folder: /some/where }");
  }

  @Test
  void aResultMayHave4MiBOr64KiBWithoutAStore(@TempDir Path folder) {
    ActionCall call = Calls.of("node", "n1");
    int besides = Json.write(cordoned("").output()).length();
    Map.of(none, 64 << 10, new Answers(Optional.of(new PayloadFolder(folder))), 4 << 20)
        .forEach((answers, limit) -> {
          String largest = "x".repeat(limit - besides);
          assertThat(changed(answers, call, largest).changed()).isTrue();
          assertThatThrownBy(() -> changed(answers, call, largest + "x"))
              .hasMessageContaining("more than the " + limit);
        });
  }

  @Test
  void whatIsLargeTravelsWhereItCanBeStored(@TempDir Path folder) {
    Answers storing = new Answers(Optional.of(new PayloadFolder(folder)));
    assertThat(changed(storing, Calls.of("node", "n1"), LONG).output())
        .containsEntry("cordonedBy", LONG);
    assertThatThrownBy(
            () -> changed(storing, Calls.of("node", "n1"), "x".repeat(Answers.STORED_ANSWER_BYTES)))
        .hasMessageContaining("more than the 4194304")
        .hasMessageNotContaining("tasuki.yml");
  }
}
