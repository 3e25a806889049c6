package dev.tasuki.starter.console;

import dev.tasuki.runs.view.RefusalLines;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.ErrorText;
import java.util.List;

/**
 * The banner that shows the result of the user's last command.
 *
 * @param details such as what changed since an approval request was shown
 * @param code the error code; empty on success
 */
public record Banner(String text, List<String> details, String code) {
  public static Banner of(RunbookException refusal, PageWords words) {
    List<Text> lines = RefusalLines.of(refusal.text());
    Text first = lines.isEmpty() ? Text.EMPTY : lines.getFirst();
    String text =
        first.isUnkeyed() || first.isLiteral()
            ? ErrorText.of(
                refusal.error(),
                first.isEmpty() ? Text.literal(refusal.error().meaning()) : first,
                words.language())
            : words.said(first);
    return new Banner(text, lines.stream().skip(1).map(words::said).toList(), refusal.error().id());
  }

  public boolean refuses() {
    return !code.isEmpty();
  }
}
