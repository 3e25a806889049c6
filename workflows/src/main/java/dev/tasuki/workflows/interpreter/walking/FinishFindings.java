package dev.tasuki.workflows.interpreter.walking;

import dev.tasuki.runbook.definition.FinishFinding;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.expression.Bindings;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runs.finding.RunFinding;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Ends a run with the finding that its {@code finish} names. */
final class FinishFindings {
  private static final int LONGEST_RESULT = 1000;
  private static final int SHORTEST_PARAGRAPH = 300;
  private static final int LONGEST_LINE = 600;
  private static final int LONGEST_VALUE = 200;
  private static final int MOST_EVIDENCE = 8;

  private final Run run;

  FinishFindings(Run run) {
    this.run = run;
  }

  /** Stores the finding and the remark, and returns the run's final message. */
  Text ending(Node node, FinishFinding finding, String message) {
    boolean counts = !run.memory.isEnding();
    return switch (finding) {
      case FinishFinding.OfDiagnoses(String language) -> {
        if (counts) {
          run.memory.report.remark(Text.literal(message.strip()));
        }
        yield Text.literal(afterParagraphs(message, Locale.of(language)));
      }
      case FinishFinding.Stated stated -> {
        if (counts) {
          RunFinding found = stated(stated, run.scope.of(node));
          run.memory.report.revise(before -> Optional.of(before.map(found::and).orElse(found)));
          run.memory.report.remark(Text.EMPTY);
        }
        yield Text.literal(message.isEmpty() ? paragraph(stated, run.scope.of(node)) : message);
      }
    };
  }

  /** Truncates the paragraphs rather than the remark, which may say what to edit. */
  private String afterParagraphs(String message, Locale language) {
    String space = space(language);
    String remark = message.strip();
    String paragraphs = paragraphs(language);
    if (paragraphs.isEmpty() || remark.isEmpty()) {
      return paragraphs + remark;
    }
    int room = Math.max(SHORTEST_PARAGRAPH, LONGEST_RESULT - space.length() - remark.length());
    return ShortText.of(paragraphs, room) + space + remark;
  }

  /** The stated sentences, and then those of the run's diagnoses. */
  private String paragraph(FinishFinding.Stated stated, Bindings bindings) {
    String own = text(stated.paragraph(), bindings, LONGEST_RESULT).replaceAll(" +", " ");

    return (own + " " + paragraphs(Locale.of(stated.language()))).strip().replace("。 ", "。");
  }

  private String paragraphs(Locale language) {
    return run.memory.report.finding().stream()
        .flatMap(it -> it.texts().stream())
        .map(it -> it.in(language))
        .filter(it -> !it.isEmpty())
        .collect(Collectors.joining(space(language)));
  }

  private static String space(Locale language) {
    return language.equals(Locale.JAPANESE) ? "" : " ";
  }

  private RunFinding stated(FinishFinding.Stated stated, Bindings bindings) {
    Function<Template, Text> line =
        template -> Text.translated(text(template, bindings, LONGEST_LINE), "");
    Function<Template, String> value = template -> text(template, bindings, LONGEST_VALUE);
    RunFinding.FoundFault cause =
        new RunFinding.FoundFault(
            "runbook:" + run.runbook.definition().id(),
            "",
            value.apply(stated.object()),
            "",
            "",
            line.apply(stated.cause()),
            stated.evidence().stream()
                .map(line)
                .filter(it -> !it.english().isEmpty())
                .limit(MOST_EVIDENCE)
                .toList(),
            Optional.empty(),
            line.apply(stated.advice().orElseGet(() -> new Template(""))),
            stated.before().map(value).orElse(""),
            stated.after().map(value).orElse(""));
    return new RunFinding(
        run.now,
        List.of(),
        stated.harm().map(line).filter(it -> !it.english().isEmpty()),
        List.of(cause),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        Optional.empty());
  }

  private static String text(Template template, Bindings bindings, int longest) {
    return Text.literal(Expressions.report(template, bindings)).oneLine().cut(longest).english();
  }
}
