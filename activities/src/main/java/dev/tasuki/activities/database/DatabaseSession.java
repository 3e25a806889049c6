package dev.tasuki.activities.database;

import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.values.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One connection of a client.
 *
 * @param origin tells it from an earlier or later connection with the same id
 * @param own whether it is connected to the declared database; on MySQL, has it as its default
 * @param since when its transaction began; without one, when it last did something
 * @param idle whether it has neither a statement nor a transaction
 * @param waiting whether it waits for the lock of a table or a row
 * @param blockers the ids of those that it waits for, as far as the server says
 */
record DatabaseSession(
    long id,
    String origin,
    boolean own,
    String user,
    String address,
    String statement,
    Instant since,
    boolean idle,
    boolean waiting,
    List<Long> blockers) {
  private static final Pattern BEFORE_VALUES =
      Pattern.compile("(?:[A-Za-z_][\\w.]*+(?!')|[\\s*,`]){1,24}");
  private static final int DIGITS = 12;

  String key() {
    String digest = Json.digestOfText(origin + " " + user);
    return id + "-" + digest.substring(digest.length() - DIGITS);
  }

  /** Its first words. It ends before any value, which may be a secret or a customer's data. */
  String statementInShort() {
    Matcher words = BEFORE_VALUES.matcher(statement.replaceFirst("(?s)^\\s*/\\*.*?\\*/", ""));
    return words.lookingAt()
        ? OutsideText.line(words.group().strip().replaceAll("\\s+", " "), 80)
        : "";
  }
}
