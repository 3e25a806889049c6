package dev.tasuki.runbook.draft.shell;

/**
 * Restores shell characters that word processors or Japanese input methods replaced, such as quotes
 * and dashes.
 */
final class ShellCharacters {
  private static final int FULL_WIDTH_OFFSET = '！' - '!';

  private ShellCharacters() {}

  /** What stands in quotes or in a comment stays as it is. */
  static String corrected(String text) {
    StringBuilder corrected = new StringBuilder();
    char quote = 0;
    boolean curly = false;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      char plain = plain(c);
      boolean begins =
          corrected.isEmpty() || Character.isWhitespace(corrected.charAt(corrected.length() - 1));
      if (c == '\\' && quote != '\'' && quote != '\n' && i + 1 < text.length()) {
        i++;
        corrected.append(c).append(text.charAt(i));
      } else if (quote != 0) {
        boolean closes = c == quote || (curly && plain == quote);
        corrected.append(closes ? quote : c);
        quote = closes ? 0 : quote;
      } else if (begins && (c == '–' || c == '—')) {
        // A dash stands for one hyphen before a single letter, and for two before a word.
        String next = text.substring(i + 1, Math.min(text.length(), i + 3));
        corrected.append(next.matches("(?s)[A-Za-z]{2}") ? "--" : "-");
      } else {
        boolean yen =
            (c == '¥' || c == '￥') && (i + 1 == text.length() || text.charAt(i + 1) == '\n');
        corrected.append(yen ? '\\' : plain);
        curly = plain != c;
        quote = plain == '"' || plain == '\'' ? plain : begins && plain == '#' ? '\n' : 0;
      }
    }
    return corrected.toString();
  }

  private static char plain(char c) {
    return switch (c) {
      case '\u3000', '\u00A0', '\u202F' -> ' ';
      case '“', '”' -> '"';
      case '‘', '’' -> '\'';
      case '−', '‐', '‑' -> '-';
      default -> c >= '！' && c <= '～' ? (char) (c - FULL_WIDTH_OFFSET) : c;
    };
  }
}
