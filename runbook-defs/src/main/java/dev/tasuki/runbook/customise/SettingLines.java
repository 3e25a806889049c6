package dev.tasuki.runbook.customise;

import dev.tasuki.runbook.pinned.AppliedSetting;
import dev.tasuki.values.message.Messages;
import java.util.List;
import java.util.Locale;

/** What tasuki.yml has set of a runbook, and for which targets, in plain text for any plan. */
public final class SettingLines {
  private final Messages texts;

  public SettingLines(Locale language) {
    this.texts = Messages.of(SettingLines.class, language);
  }

  public String heading() {
    return texts.text("heading");
  }

  /** Formats one line per setting. A child runbook's settings are prefixed with its id. */
  public List<String> of(String runbook, List<AppliedSetting> settings) {
    return settings.stream().map(one -> line(runbook, one)).toList();
  }

  private String line(String runbook, AppliedSetting one) {
    String key = one.runbook().equals(runbook) ? one.key() : one.runbook() + ": " + one.key();
    String value =
        one.instead()
            .map(shipped -> texts.text("instead", one.value(), shipped))
            .orElse(one.value());
    return texts.text(
        "setting", key, value, texts.text("scope." + one.scope().kind(), one.scope().name()));
  }
}
