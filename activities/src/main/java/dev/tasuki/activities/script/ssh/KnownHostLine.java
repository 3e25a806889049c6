package dev.tasuki.activities.script.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import java.util.Base64;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A line of OpenSSH's {@code known_hosts}. The library's own reader is not used, because its
 * patterns differ from OpenSSH's: there, {@code *} matches only port 22.
 *
 * @param marker {@code @cert-authority}, {@code @revoked} or empty
 * @param key the type and the encoded key
 */
record KnownHostLine(String marker, String hosts, String key) {
  static final String AUTHORITY = "@cert-authority";
  static final String REVOKED = "@revoked";

  private static final Pattern LINE =
      Pattern.compile(
          "(?:(@cert-authority|@revoked)\\s+)?([^@\\s]\\S*)\\s+(\\S+)\\s+(AAAA[A-Za-z0-9+/=]+)(?:\\s.*)?",
          Pattern.DOTALL);
  private static final Pattern HASHED = Pattern.compile("\\|1\\|([A-Za-z0-9+/]{27}=)\\|(.+)");

  /** Empty if the line is malformed. */
  static Optional<KnownHostLine> parse(String line) {
    Matcher parts = LINE.matcher(line);
    return parts.matches()
        ? Optional.of(
            new KnownHostLine(
                Objects.requireNonNullElse(parts.group(1), ""),
                parts.group(2),
                parts.group(3) + " " + parts.group(4)))
        : Optional.empty();
  }

  /** Whether it is about this lower-case name. */
  boolean names(String name) {
    Matcher hashed = HASHED.matcher(hosts);
    if (hashed.matches()) {
      byte[] salt = Base64.getDecoder().decode(hashed.group(1));
      byte[] hash = Hashing.hmacSha1(salt).hashString(name, UTF_8).asBytes();
      return Base64.getEncoder().encodeToString(hash).equals(hashed.group(2));
    }
    return patterns().anyMatch(pattern -> matches(pattern, name));
  }

  boolean excludes(String name) {
    return patterns()
        .anyMatch(pattern -> pattern.startsWith("!") && matches(pattern.substring(1), name));
  }

  private Stream<String> patterns() {
    return Stream.of(hosts.toLowerCase(Locale.ROOT).split(",", -1));
  }

  /** Matches a pattern with {@code *} and {@code ?}. */
  static boolean matches(String pattern, String name) {
    return (pattern.contains("*") || pattern.contains("?"))
        ? name.matches(Pattern.quote(pattern).replace("*", "\\E.*\\Q").replace("?", "\\E.\\Q"))
        : name.equals(pattern);
  }
}
