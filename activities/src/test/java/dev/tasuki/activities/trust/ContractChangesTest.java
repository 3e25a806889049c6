package dev.tasuki.activities.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.declared.ActionOrigin;
import dev.tasuki.catalogue.declared.ContractFile;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.runbook.pinned.PinnedActions;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContractChangesTest {
  private static final String CONTRACT =
      """
      {"format": 1, "name": "flags.set", "class": "example.SetFlag", "summary": "Sets a flag.",
       "target": "cluster", "risk": "disruptive", "repeat": "token", "timeout": "PT2M",
       "requestTimeout": "PT10S", "visibleAfter": "PT5S", "tokenLifetime": "PT1H",
       "undo": "flags.set",
       "input": {"type": "record", "fields": [
         {"name": "flag", "type": "string"},
         {"name": "percent", "type": "int", "default": "100"},
         {"name": "mode", "type": "string", "oneOf": ["FAST", "SLOW"], "optional": true},
         {"name": "rules", "type": "map", "of": {"type": "record", "typeName": "flags.Rule",
           "fields": [{"name": "weight", "type": "int", "default": "7"}]}}]},
       "output": {"type": "record", "fields": [
         {"name": "previous", "type": "bool"},
         {"name": "edits", "type": "list", "of": {"type": "record", "typeName": "flags.Edit",
           "fields": [{"name": "kind", "type": "string", "oneOf": ["ADD", "DROP"]}]}}]}}
      """;

  private static DeclaredAction read(String json) {
    return ContractFile.read(
        json.getBytes(StandardCharsets.UTF_8),
        name -> new ActionOrigin.PluginJar(Path.of("flags.jar"), Json.digestOfText(json), name));
  }

  private static PinnedRunbook pinned(DeclaredAction action) {
    PinnedActions actions =
        new PinnedActions(Catalogue.of(List.of(action.contract())))
            .add(action.name(), new TreeMap<>());
    PinnedRunbook runbook = new PinnedRunbook(Forgery.RUNBOOK.definition(), actions.facts());
    PinnedRunbook stored = Json.read(Json.write(runbook), PinnedRunbook.class);
    assertThat(stored.digest()).isEqualTo(runbook.digest());
    return stored;
  }

  private static List<String> changes(String from, String to, ContractUse use) {
    assertThat(CONTRACT).containsOnlyOnce(from);
    return Text.inEnglish(
        ContractChanges.between(
            pinned(read(CONTRACT)).facts("flags.set"), read(CONTRACT.replace(from, to)), use));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          disruptive | reversible | its risk was disruptive and is now reversible
          "token" | "ask" | its repeat class was token and is now ask
          cluster | account | its kind of target was cluster and is now account
          PT1H | PT30M | its idempotency token now expires sooner
          PT5S | PT6S | a lost request now needs longer to settle
          "undo" | "undoNotNeeded" | its undo is no longer flags.set
          "flag" | "key" | input.flag no longer exists
          "flag" | "key" | input.key is now required
          "optional": true | "optional": false | input.mode is now required
          "optional": true | "default": "FAST" | input.mode has another default
          "100" | "50" | input.percent has another default
          "7" | "8" | input.rules.weight has another default
          "SLOW" | "LAZY" | input.mode has other possible values
          "bool" | "string" | the type of output.previous was bool and is now string
          "bool" | "bool", "optional": true | output.previous may now be absent
          "kind" | "sort" | output.edits.kind no longer exists
          "DROP" | "DROP", "MOVE" | output.edits.kind has other possible values
          """)
  void anIncompatibleChangeIsNamed(String from, String to, String said) {
    assertThat(changes(from, to, ContractUse.CALL)).contains(said);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Sets a flag. | Flips a flag.
          example.SetFlag | example.Renamed
          flags.Edit | flags.Renamed
          PT1H | PT2H
          PT5S | PT1S
          "SLOW" | "SLOW", "LAZY"
          "ADD", "DROP" | "ADD"
          "flag" | "flag", "default": "checkout"
          "100"} | "100"}, {"name": "note", "type": "string", "optional": true}
          "bool"} | "bool"}, {"name": "revision", "type": "int"}
          """)
  void aCompatibleChangeIsAccepted(String from, String to) {
    assertThat(changes(from, to, ContractUse.CALL)).isEmpty();
  }

  @Test
  void workThatHasBegunIsFollowedIfItsOutputFitsAndStoppedInAnyCase() {
    assertThat(changes("disruptive", "dangerous", ContractUse.FOLLOW)).isEmpty();
    assertThat(changes("bool", "string", ContractUse.FOLLOW)).hasSize(1);
    assertThat(changes("bool", "string", ContractUse.STOP)).isEmpty();
  }

  @Test
  void aPluginAndABuiltInActionOfTheSameNameDoNotStandInForEachOther() {
    DeclaredAction namesake = read(CONTRACT.replace("flags.set", "kubernetes.cordon"));
    var shipped = StandardCatalogue.get().find(namesake.name()).orElseThrow();

    assertThatThrownBy(
            () -> PinnedContracts.checkDeclared(pinned(namesake), shipped, ContractUse.CALL))
        .hasMessageContaining("only one of the two");
    assertThatThrownBy(() ->
            PinnedContracts.checkDeclared(Forgery.RUNBOOK, namesake.contract(), ContractUse.CALL))
        .hasMessageContaining("only one of the two");
  }

  @Test
  void theFactsOfShippedActionsGetNoFieldThatWouldChangeAStoredDigest() {
    assertThat(Json.write(Forgery.RUNBOOK))
        .contains("kubernetes.uncordon")
        .doesNotContain("declared", "fromOutput");
  }
}
