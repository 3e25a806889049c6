package dev.tasuki.protocol.api;

import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.util.List;

/**
 * {@code application/problem+json}.
 *
 * @param code of {@link dev.tasuki.values.error.RunbookError}
 * @param detailText what is wrong and what to do next
 * @param differenceTexts between the approval request that was answered and the one that is open,
 *     line by line
 */
public record ApiProblem(
    String type,
    String title,
    int status,
    @WithEnglish("detail") Text detailText,
    String code,
    @WithEnglish("differences") List<Text> differenceTexts) {
  public ApiProblem {
    differenceTexts = List.copyOf(differenceTexts);
  }
}
