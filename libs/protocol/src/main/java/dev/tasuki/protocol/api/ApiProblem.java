package dev.tasuki.protocol.api;

import dev.tasuki.values.message.Beside;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Objects;

/**
 * {@code application/problem+json}.
 *
 * @param code of {@link dev.tasuki.problem.RunbookError}
 * @param detail what is wrong and what to do next
 * @param differences between the approval request that was answered and the one that is open, line
 *     by line
 */
public record ApiProblem(
    String type,
    String title,
    int status,
    String detail,
    String code,
    List<String> differences,
    @Beside List<Text> differenceTexts,
    @Beside Text detailText) {
  public ApiProblem {
    differenceTexts = Text.beside(differences, differenceTexts);
    detailText = Text.beside(Objects.requireNonNullElse(detail, ""), detailText);
  }
}
