package dev.tasuki.runbook.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.catalogue.declared.DeclaredInput;
import dev.tasuki.configuration.plugin.OwnActions;
import dev.tasuki.testing.PluginJars;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The contracts here are written by the SDK's processor. */
final class DeclaredInputsTest {
  private static final String IMPORTS =
      "package example; import dev.tasuki.sdk.*; import java.time.*; import java.util.*;\n";
  private static final String METHODS =
      """
        public Preview preview(Input in, Context c) { return null; }
        public Output apply(Input in, Context c) { return null; }
      }
      """;
  private static final String SET =
      """
      @Action(name = "flags.set", summary = "Sets.", summaryJa = "設定します。", undo = Restore.class)
      public final class SetFlag implements Change<SetFlag.Input, SetFlag.Output> {
        public enum Mode { FAST, SLOW }
        public record Rule(Mode mode, @Field(defaultValue = "90s") Duration hold) {}
        public record Input(
            @Field(pattern = "[a-z]+") String flag,
            @Field(max = "100", defaultValue = "100") int percent,
            @Field(defaultValue = "", pattern = "(a{1,63}){0,20}([)b]){0,99}(c){0,99}") String note,
            @Field(defaultValue = "{}") Map<String, List<Rule>> rules,
            Optional<List<Mode>> modes,
            Optional<Instant> until) {}
        public record Output(long previous, Optional<List<Mode>> seen) {}
      """;
  private static final String RESTORE =
      """
      @Action(name = "flags.restore", summary = "Restores.")
      public final class Restore implements Change<Restore.Input, Restore.Output> {
        public record Input(String flag, @Field(defaultValue = "5") int percent, long previous) {}
        public record Output() {}
      """;

  private static DeclaredAction action;

  @BeforeAll
  static void compile(@TempDir Path folder) throws IOException {
    PluginJars.compiled(
        folder.resolve("flags.jar"), IMPORTS + SET + METHODS, IMPORTS + RESTORE + METHODS);
    OwnActions own = OwnActions.NONE.withFolder(folder);
    assertThat(own.problems()).isEmpty();
    action = own.all().getLast();
  }

  private static SortedMap<String, Object> json(String text) {
    return Json.tree(Json.read(text.replace('\'', '"'), Object.class));
  }

  @Test
  void inputsGetTheirDefaultsAndOneFormAtEveryDepth() {
    DeclaredInput input =
        Inputs.decode(
            action.contract(),
            json(
                "{'flag': 'a', 'until': '2027-01-01T09:00:00+09:00', 'rules': {'jp': [{'mode': 'FAST'}, {'mode': 'SLOW', 'hold': '1h'}]}}"));
    assertThat(Json.write(input))
        .isEqualTo(
            Json.write(
                json(
                    """
                    {'flag': 'a', 'percent': 100, 'note': '', 'until': '2027-01-01T00:00:00Z',
                     'rules': {'jp': [{'mode': 'FAST', 'hold': 'PT1M30S'}, {'mode': 'SLOW', 'hold': 'PT1H'}]}}
                    """)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {} | flag
          {"flag": "A"} | [a-z]+
          {"flag": "a", "flg": 1} | flg
          {"flag": "a", "percent": 101} | 100
          {"flag": "a", "percent": 1.5} | percent
          {"flag": "a", "modes": ["fast"]} | FAST, SLOW
          {"flag": "a", "rules": {"jp": [{}]}} | mode
          """)
  void aWrongInputIsRefused(String given, String said) {
    assertThatThrownBy(() -> Inputs.decode(action.contract(), json(given)))
        .isInstanceOf(RunbookException.class)
        .hasMessageContaining(said);
  }

  @Test
  void anOutputKeepsOnlyItsDeclaredFields() {
    assertThat(action.checkedOutput(json("{'previous': 3.0, 'seen': null, 'debug': 'x'}")))
        .isEqualTo(Map.of("previous", 3L));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"previous": null} | output.previous is missing
          {"previous": "hunter2"} | output.previous must have the type int
          {"previous": 1.5} | output.previous must have the type int
          {"previous": 18446744073709551617} | output.previous must have the type int
          {"previous": 1, "seen": ["hunter2"]} | output.seen[] must be one of FAST, SLOW
          {"previous": 1, "seen": [null]} | output.seen[] must have the type string
          """)
  void aWrongOutputIsRefusedWithoutItsValue(String answer, String said) {
    assertThatThrownBy(() -> action.checkedOutput(json(answer)))
        .hasMessageContaining(said)
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void theUndoGetsTheInputsTheDefaultsAndTheOutputOfTheChange() {
    assertThat(
            ((Inverse.ByAction) action.inverse())
                .inputs(json("{'flag': 'a'}"), json("{'previous': 7}")))
        .isEqualTo(Map.of("flag", "a", "percent", 100L, "previous", 7));
  }

  @Test
  void theSummaryHasItsJapanese() {
    assertThat(DeclaredAction.text(action.contract(), action.summary()).in(Locale.JAPANESE))
        .isEqualTo("設定します。");
  }
}
