package dev.tasuki.runbook.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.ExpressionTree;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.message.ResourceText;
import dev.tasuki.values.type.ValueType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code phrases.txt} stays in step with the shipped actions, blocks and runbooks. */
final class ConditionPhrasesTest {
  private static final Pattern TEST =
      Pattern.compile("\\w+(?:\\.\\w+)*(?: (?:matches|exists)| (?:==|<|>|in|endsWith)(?: \\S+)?)?");
  private static final Pattern WITHOUT_CONSTANT = Pattern.compile("\\S+ (?:==|<|>|in|endsWith)");
  private static final Pattern PHRASE =
      Pattern.compile("[^\\[\\]]*(?:\\[[^\\[\\]/]*/[^\\[\\]/]*][^\\[\\]]*)+");
  private static final List<Row> ROWS = rows();

  private record Row(List<String> owners, List<String> cells) {
    static Row of(List<String> owners, String line) {
      return new Row(owners, List.of(line.split(" \\| ", -1)));
    }

    Stream<String> keys() {
      return owners.stream().map(owner -> owner + " " + cells.getFirst());
    }

    boolean isWellFormed() {
      if (owners.isEmpty() || cells.size() != 3 || !TEST.matcher(cells.getFirst()).matches()) {
        return false;
      }
      boolean namesOperand = cells.get(1).contains("#");
      return PHRASE.matcher(cells.get(1)).matches()
          && PHRASE.matcher(cells.get(2)).matches()
          && namesOperand == cells.get(2).contains("#")
          && (!namesOperand || WITHOUT_CONSTANT.matcher(cells.getFirst()).matches());
    }
  }

  private static List<Row> rows() {
    List<Row> rows = new ArrayList<>();
    List<String> owners = List.of();
    for (String line : ResourceText.of(ConditionPhrases.class, "phrases.txt").lines().toList()) {
      if (line.isBlank() || line.startsWith("#")) {
        continue;
      }
      if (line.endsWith(":")) {
        owners = List.of(line.substring(0, line.length() - 1).split(" ", -1));
      } else {
        rows.add(Row.of(owners, line));
      }
    }
    return rows;
  }

  @Test
  void everyRowIsWellFormedAndSaysItsTestOnce() {
    assertThat(ROWS).isNotEmpty().filteredOn(row -> !row.isWellFormed()).isEmpty();
    assertThat(ROWS.stream().flatMap(Row::keys)).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ok | it [is/is not] healthy",
        "ok | it is healthy | 正常で[ある/ない]",
        "ok | it [is/is not healthy | 正常で[ある/ない]",
        "ok != 1 | it [is/is not] healthy | 正常で[ある/ない]",
        "ok | it [is/is not] # | #で[ある/ない]",
        "lag > | it is [more than/at most] # | 遅延が[ある/ない]"
      })
  void aMalformedRowIsNoticed(String line) {
    assertThat(Row.of(List.of("own"), line).isWellFormed()).isFalse();
  }

  @Test
  void everyRowIsUsedByAShippedConditionOrIsAboutAnOutputOfItsAction() {
    Set<String> used = usedKeys();
    Predicate<String> alive = key -> used.contains(key) || isOutput(key);

    assertThat(ROWS.stream().filter(row -> row.keys().noneMatch(alive)).flatMap(Row::keys))
        .as("rows that nothing uses")
        .isEmpty();
    assertThat(
            ROWS.stream()
                .flatMap(Row::keys)
                .filter(alive)
                .map(key -> key.split(" ", -1)[0])
                .distinct())
        .as("owners that use a row")
        .containsAll(ROWS.stream().flatMap(row -> row.owners().stream()).toList());
  }

  private static boolean isOutput(String key) {
    String[] words = key.split(" ", -1);
    return StandardCatalogue.get()
        .find(words[0])
        .filter(
            action -> has(ContractSchema.of(action).output(), List.of(words[1].split("\\.", -1))))
        .isPresent();
  }

  private static boolean has(ValueType type, List<String> path) {
    if (type instanceof ValueType.Maybe maybe) {
      return has(maybe.of(), path);
    }
    return path.isEmpty()
        || (type instanceof ValueType.Structure structure
            && structure.fields().stream()
                .anyMatch(
                    field ->
                        field.name().equals(path.getFirst())
                            && has(field.type(), path.subList(1, path.size()))));
  }

  /** With a table in which each phrase is its own key, a condition says which rows it uses. */
  private static Set<String> usedKeys() {
    Map<String, String> keys = new HashMap<>();
    ROWS.stream().flatMap(Row::keys).forEach(key -> keys.put(key, key));
    Set<String> used = new HashSet<>();
    for (CheckedRunbook runbook :
        Library.load(List.of(), StandardCatalogue.get()).runbooks().values()) {
      Outline outline = Outline.of(runbook.definition());
      ValueSources own =
          new ValueSources(runbook.definition().id(), outline.whole().step().children());
      for (PlacedStep placed : outline.placedSteps()) {
        ValueSources sources =
            Outline.block(placed)
                .map(call -> (Step.Block) call.step())
                .map(block -> new ValueSources(block.block(), block.steps()))
                .orElse(own);
        ConditionPhrases phrases = new ConditionPhrases(sources, keys, _ -> "");
        conditions(placed.step())
            .map(condition -> ExpressionTree.written(condition.text()).orElseThrow())
            .flatMap(tree -> phrasesOf(tree, phrases))
            .forEach(used::add);
      }
    }
    return used;
  }

  private static Stream<Expression> conditions(Step step) {
    List<Step.Case> cases = step instanceof Step.Choose choose ? choose.cases() : List.of();
    return Stream.concat(step.head().when().stream(), cases.stream().map(Step.Case::when));
  }

  private static Stream<String> phrasesOf(ExpressionTree tree, ConditionPhrases phrases) {
    return phrases
        .of(tree, true)
        .map(Stream::of)
        .orElseGet(() -> tree.inside().stream().flatMap(part -> phrasesOf(part, phrases)));
  }
}
