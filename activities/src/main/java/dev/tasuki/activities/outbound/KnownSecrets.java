package dev.tasuki.activities.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.json.Json;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Removes secrets from what a system answers: some repeat the request in an error. */
public final class KnownSecrets {
  public static final String REMOVED = "[secret]";

  /** A shorter secret may also be an ordinary word in data, and that word must not be masked. */
  private static final int SHORTEST_IN_DATA = 12;

  private final List<String> spellings;

  public KnownSecrets(Collection<String> secrets) {
    this.spellings =
        secrets.stream()
            .filter(secret -> !secret.isEmpty())
            .flatMap(KnownSecrets::spellings)
            .distinct()
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList();
  }

  /** The forms in which a secret stands in a request. */
  public static Stream<String> spellings(String secret) {
    String quoted = Json.write(secret);
    return Stream.of(
        secret,
        secret.replace("/", "\\/"),
        quoted.substring(1, quoted.length() - 1),
        URLEncoder.encode(secret, UTF_8),
        Base64.getEncoder().withoutPadding().encodeToString(secret.getBytes(UTF_8)));
  }

  /** The text without them. Shorten it only afterwards, or half of a secret may stay. */
  public String removedFrom(String text) {
    return removed(text, 1);
  }

  /** Likewise, but one that is short enough to be an ordinary word stays. */
  public String removedFromData(String text) {
    return removed(text, SHORTEST_IN_DATA);
  }

  private String removed(String text, int shortest) {
    String rest = text;
    for (String spelling : spellings) {
      if (spelling.length() >= shortest && rest.contains(spelling)) {
        rest = rest.replace(spelling, AlterationLog.masked(REMOVED));
      }
    }
    return rest;
  }
}
