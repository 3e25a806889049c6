package dev.tasuki.runs.view.parts;

import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.util.Optional;

/**
 * Why the reader of a run cannot start a runbook that it offers.
 *
 * @param remedy the command, chart value or rule that would allow it, for copying
 */
public record UnavailableFix(
    String runbook, @WithEnglish("reason") Text reasonText, Optional<String> remedy) {
  /** From the message with which its start would be refused. */
  public static UnavailableFix of(String runbook, Text refusal) {
    Text reason = refusal.argumentOf("policy.remedy", 0).orElse(refusal);
    return new UnavailableFix(
        runbook, reason, refusal.argumentOf("policy.remedy", 1).map(Text::english));
  }

  public static UnavailableFix onlyReads(String runbook) {
    return of(runbook, Text.of("fix.only-reads", runbook));
  }

  public Text refusal() {
    return remedy.map(it -> withRemedy(reasonText, it)).orElse(reasonText);
  }

  /** A refusal that ends with its remedy, which a card shows on a line of its own. */
  public static Text withRemedy(Text reason, String remedy) {
    return Text.of("policy.remedy", reason, Text.literal(remedy));
  }
}
