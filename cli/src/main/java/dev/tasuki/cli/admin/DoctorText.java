package dev.tasuki.cli.admin;

import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.doctor.Diagnosis.Condition;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.message.Text;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Formats the doctor's report. Problems come last, just above the prompt. */
final class DoctorText {
  /** Root can read files that the service's user cannot. */
  static final String ROOT = "root";

  private final Locale language;

  DoctorText(Locale language) {
    this.language = language;
  }

  String write(Path file, List<Diagnosis> found) {
    StringBuilder text =
        new StringBuilder(Text.of("cli.doctor.head", file).in(language)).append('\n');
    if (ROOT.equals(System.getProperty("user.name"))) {
      text.append(Text.of("cli.doctor.root").in(language)).append('\n');
    }
    for (Condition condition : Condition.values()) {
      List<Diagnosis> these = found.stream().filter(one -> one.condition() == condition).toList();
      if (!these.isEmpty()) {
        text.append('\n')
            .append(Text.of("cli.doctor." + word(condition)).in(language))
            .append('\n');
        these.forEach(one -> append(text, one));
      }
    }
    return text.append('\n').append(verdict(found)).append('\n').toString();
  }

  private String verdict(List<Diagnosis> found) {
    long wrong = found.stream().filter(Diagnosis::wrong).count();
    long unanswered = found.stream().filter(Diagnosis::unanswered).count();
    long warnings = found.stream().filter(one -> one.condition() == Condition.WARNING).count();
    if (wrong == 0 && unanswered > 0) {
      return Text.of("cli.doctor.unanswered", unanswered).in(language);
    }
    return wrong == 0 && warnings > 0
        ? Text.of("cli.doctor.warned", warnings).in(language)
        : Text.of("cli.doctor.sum", wrong).in(language);
  }

  private static String word(Condition condition) {
    return condition.name().toLowerCase(Locale.ROOT);
  }

  private static void append(StringBuilder text, Diagnosis one) {
    text.append("  ")
        .append(one.part())
        .append(": ")
        .append(TerminalText.line(one.text()))
        .append('\n');
    one.fix().ifPresent(fix -> text.append("    -> ").append(TerminalText.line(fix)).append('\n'));
  }
}
