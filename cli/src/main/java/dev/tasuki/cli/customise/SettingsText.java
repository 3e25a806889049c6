package dev.tasuki.cli.customise;

import dev.tasuki.cli.IndentedText;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.customise.SettingLines;
import dev.tasuki.runbook.parse.Limit;
import dev.tasuki.runbook.pinned.AppliedSetting;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;

/** Formats a runbook's settings from tasuki.yml, and the targets they apply to. */
public final class SettingsText {
  private final Locale language;
  private final IndentedText text;

  public SettingsText(Locale language, IndentedText text) {
    this.language = language;
    this.text = text;
  }

  /** For {@code describe}: its limits, and its settings for any target. */
  public void write(CheckedRunbook runbook) {
    if (!runbook.limits().isEmpty()) {
      text.line(0, "");
      text.head(Text.of("customise.limits").in(language));
      runbook.limits().forEach(this::limit);
    }
    List<AppliedSetting> all =
        runbook.variants().stream()
            .flatMap(variant -> variant.pin().allSettings().stream())
            .distinct()
            .toList();
    if (!all.isEmpty()) {
      text.line(0, "");
      SettingLines lines = new SettingLines(language);
      text.head(lines.heading());
      lines
          .of(runbook.definition().id(), all)
          .forEach(line -> text.line(1, TerminalText.line(line)));
    }
  }

  private void limit(Limit limit) {
    String bounds =
        Text.of(
                "customise.bounds",
                limit.declared().min().map(limit::shown).orElse("…"),
                limit.declared().max().map(limit::shown).orElse("…"))
            .in(language);
    String description = limit.description(language.getLanguage());
    text.line(
        1,
        TerminalText.line(
            "%s = %s (%s)%s"
                .formatted(
                    limit.name(),
                    limit.shown(),
                    bounds,
                    description.isEmpty() ? "" : ": " + description)));
  }
}
