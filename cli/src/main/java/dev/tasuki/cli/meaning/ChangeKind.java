package dev.tasuki.cli.meaning;

import dev.tasuki.values.message.Text;
import java.util.Locale;

/** The headings of a report, the most serious first. */
enum ChangeKind {
  NOT_COMPARED(Text.of("meaning.kind.not-compared")),
  GATE(Text.of("meaning.kind.gate")),
  RISK(Text.of("meaning.kind.risk")),
  RIGHT(Text.of("meaning.kind.right")),
  STEP(Text.of("meaning.kind.step")),
  SAFEGUARD(Text.of("meaning.kind.safeguard")),
  BOUND(Text.of("meaning.kind.bound")),
  TRIGGER(Text.of("meaning.kind.trigger")),
  TARGET(Text.of("meaning.kind.target")),
  STANDING(Text.of("meaning.kind.standing")),
  RUNBOOK(Text.of("meaning.kind.runbook")),
  SETTING(Text.of("meaning.kind.setting")),
  CHANGED(Text.of("meaning.kind.changed"));

  @SuppressWarnings("ImmutableEnumChecker") // A Text never changes.
  private final Text heading;

  ChangeKind(Text heading) {
    this.heading = heading;
  }

  Text heading() {
    return heading;
  }

  String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
