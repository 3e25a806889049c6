package dev.tasuki.cli.importer.ssm;

import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftScript;
import dev.tasuki.runbook.draft.DraftText;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes the inputs of a step as Python, which reads each expression from a variable. */
record PythonValues(Draft draft, DraftScript script) {
  /** Python that is written as it is. */
  record Code(String text) {}

  String of(Object tree) {
    return switch (tree) {
      case Code code -> code.text();
      case Map<?, ?> map ->
          map.entrySet().stream()
              .map(one -> of(one.getKey()) + ": " + of(one.getValue()))
              .collect(Collectors.joining(", ", "{", "}"));
      case List<?> list -> list.stream().map(this::of).collect(Collectors.joining(", ", "[", "]"));
      case Boolean flag -> flag ? "True" : "False";
      case Number number -> number.toString();
      default -> text(tree.toString());
    };
  }

  private String text(String text) {
    String expression = DraftText.whole(text).orElse("");
    return switch (draft.parameters().typeOf(text)) {
      case "int" -> "int(" + read(expression) + ")";
      case "bool" -> read(expression) + " == \"true\"";
      case "list" -> read(expression + ".join(\"\\n\")") + ".splitlines()";
      default -> joined(text);
    };
  }

  private String joined(String text) {
    List<String> parts = new ArrayList<>();
    String[] pieces = text.split("[" + DraftText.OPEN + DraftText.CLOSE + "]", -1);
    for (int i = 0; i < pieces.length; i++) {
      if (i % 2 == 0 && (!pieces[i].isEmpty() || pieces.length == 1)) {
        parts.add(DraftText.expression(pieces[i]));
      } else if (i % 2 == 1) {
        if (!draft.parameters().typeOf(DraftText.of(pieces[i])).matches("string|int|bool")) {
          throw new NotUnderstoodException("draft.why.value", text);
        }
        parts.add(read(pieces[i]));
      }
    }
    return String.join(" + ", parts);
  }

  private String read(String expression) {
    return "os.environ[\"" + script.variableFor(expression) + "\"]";
  }
}
