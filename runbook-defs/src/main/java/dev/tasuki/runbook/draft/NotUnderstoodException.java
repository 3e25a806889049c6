package dev.tasuki.runbook.draft;

import dev.tasuki.values.message.Text;
import java.util.Locale;

/** Why something is no action, or a file no draft: the key of a text, and its words. */
public final class NotUnderstoodException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String key;
  private final String[] words;

  public NotUnderstoodException(String key, String... words) {
    super(key, null, false, false);
    this.key = key;
    this.words = words.clone();
  }

  public String in(Locale language) {
    return text().in(language);
  }

  /** Whether the reason is that the command reads or passes a secret. */
  public boolean concernsSecret() {
    return key.equals("draft.why.secret");
  }

  public Text text() {
    Object[] shown = new Object[words.length];
    for (int i = 0; i < words.length; i++) {
      shown[i] = DraftText.shown(DraftText.readable(words[i]), 300);
    }
    return Text.of(key, shown);
  }
}
