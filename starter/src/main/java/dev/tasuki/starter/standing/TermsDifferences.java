package dev.tasuki.starter.standing;

import dev.tasuki.runbook.format.Differences;
import dev.tasuki.runbook.format.Differences.Difference;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Says how a request differs from the standing approval that it renews. */
record TermsDifferences(TermsText before, TermsText after) {
  List<Text> lines() {
    List<Text> lines = new ArrayList<>();
    if (!before.terms().definition().equals(after.terms().definition())) {
      lines.addAll(
          before.steps().isPresent() && after.steps().isPresent()
              ? between(before.steps().get(), after.steps().get())
              : List.of(Text.of("standing.differs.unknown")));
    }
    lines.addAll(onlyIn(before.allBounds(), after.allBounds(), "standing.differs.before"));
    lines.addAll(onlyIn(after.allBounds(), before.allBounds(), "standing.differs.now"));
    return lines.isEmpty() ? List.of(Text.of("standing.differs.nothing")) : lines;
  }

  /** A long value is cut, so the lines of scripts that differ then follow in full. */
  static List<Text> between(GatedSteps before, GatedSteps after) {
    List<Difference> found =
        new ArrayList<>(Differences.between(before.runbook(), after.runbook()));
    found.addAll(Differences.betweenTrees(variants(before), variants(after)));
    List<Text> lines = new ArrayList<>(found.stream().map(TermsDifferences::inWords).toList());
    if (found.stream().anyMatch(it -> it.text().contains("…"))) {
      lines.addAll(onlyIn(scriptLines(before), scriptLines(after), "standing.differs.before"));
      lines.addAll(onlyIn(scriptLines(after), scriptLines(before), "standing.differs.now"));
    }
    return lines;
  }

  private static Object variants(GatedSteps steps) {
    return Json.tree(Map.of("variants", steps.runbook().variants()));
  }

  private static Text inWords(Difference it) {
    if (it.before().isEmpty()) {
      return Text.of("standing.differs.added", it.path(), it.after().orElseThrow());
    }
    return it.after().isEmpty()
        ? Text.of("standing.differs.removed", it.path(), it.before().get())
        : Text.of("standing.differs.changed", it.path(), it.before().get(), it.after().get());
  }

  private static List<Text> scriptLines(GatedSteps steps) {
    return steps.actions().stream()
        .flatMap(it -> GatedSteps.code(it).stream())
        .flatMap(code -> Stream.concat(Stream.of(code.script()), code.probe().stream()))
        .flatMap(String::lines)
        .map(Text::literal)
        .toList();
  }

  private static List<Text> onlyIn(List<Text> these, List<Text> others, String key) {
    List<Text> rest = new ArrayList<>(these);
    others.forEach(rest::remove);
    return rest.stream().map(it -> Text.of(key, it)).toList();
  }
}
