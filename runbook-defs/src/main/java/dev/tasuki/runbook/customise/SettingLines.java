package dev.tasuki.runbook.customise;

import dev.tasuki.runbook.pinned.AppliedSetting;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;

/** What tasuki.yml has set of a runbook, and for which targets, in plain text for any plan. */
public final class SettingLines {
  private final Locale language;

  public SettingLines(Locale language) {
    this.language = language;
  }

  public String heading() {
    return Text.of("customise.settings.heading").in(language);
  }

  /** Formats one line per setting. A child runbook's settings are prefixed with its id. */
  public List<String> of(String runbook, List<AppliedSetting> settings) {
    return settings.stream().map(one -> line(runbook, one)).toList();
  }

  private String line(String runbook, AppliedSetting one) {
    String key = one.runbook().equals(runbook) ? one.key() : one.runbook() + ": " + one.key();
    String value =
        one.instead()
            .map(
                shipped -> Text.of("customise.settings.instead", one.value(), shipped).in(language))
            .orElse(one.value());
    return Text.of(
            "customise.settings.setting",
            key,
            value,
            Text.of("customise.settings.scope." + one.scope().kind(), one.scope().name())
                .in(language))
        .in(language);
  }
}
