package dev.tasuki.catalogue.masking;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Tells from the name of a field, variable, header or flag whether its value is a credential. */
public final class CredentialNames {
  private static final Pattern BETWEEN_WORDS =
      Pattern.compile("[^\\p{L}]+|(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})");

  /** These also end names that are written without a gap, such as PGPASSWORD. */
  private static final Pattern CREDENTIAL =
      Pattern.compile(
          ".*(?:password|passwd|passphrase|secret|token|credential|apikey|accesskey|secretkey|privatekey)s?"
              + "|(?:db|require|ssh|store|key|smtp|admin)?pass|pwd?|masterauth|authorization|cookie|sessionid|.*(?:パスワード|トークン)");

  /** Words that, combined with "key", name a credential. */
  private static final Set<String> KINDS_OF_KEY =
      Set.of(
          "api",
          "access",
          "private",
          "account",
          "license",
          "licence",
          "client",
          "encryption",
          "signing",
          "master",
          "auth",
          "app",
          "application",
          "subscription",
          "shared",
          "integration",
          "functions",
          "session");

  /** A name that ends with one of these words describes a credential, but does not hold it. */
  private static final Set<String> ABOUT_ONE =
      Set.of(
          "name",
          "names",
          "file",
          "path",
          "dir",
          "ref",
          "arn",
          "url",
          "uri",
          "endpoint",
          "namespace",
          "type",
          "kind",
          "mode",
          "source",
          "store",
          "provider",
          "providers",
          "manager",
          "helper",
          "policy",
          "version",
          "length",
          "size",
          "count",
          "limit",
          "ttl",
          "expiry",
          "expires",
          "expiration",
          "expired",
          "timeout",
          "seconds",
          "at",
          "in",
          "enabled",
          "required",
          "stdin",
          "audience",
          "exception",
          "error",
          "err",
          "failed",
          "found",
          "service",
          "controller",
          "filter",
          "handler",
          "go",
          "java",
          "py",
          "js",
          "ts",
          "rb");

  /** Pagination and idempotency tokens grant no access. */
  private static final Pattern HARMLESS_TOKEN =
      Pattern.compile(
          ".*(?:page|paging|pagination|next|prev|previous|continuation|continue|cursor|starting|forward|backward|sync|delta|idempotency|request|change|lock|unexpected)tokens?");

  private static final Pattern SUGGESTIVE =
      Pattern.compile(
          "(?i)pass|pwd?\\b|_pw|secret|token|key|cred|auth(?!\\w*_(host|addr|url|port))|salt|sign|private|cert|pin\\b|seed|licen[sc]e|webhook|dsn|(?:\\b|_)sk$");

  /** A name that ends with one of these words holds an address, whatever the service is called. */
  private static final Set<String> ADDRESS =
      Set.of("host", "hosts", "hostname", "addr", "address", "port");

  private CredentialNames() {}

  /** A wider test than {@link #holdsCredential}, for settings, where a doubt hides the value. */
  public static boolean suggestsCredential(String name) {
    return (SUGGESTIVE.matcher(name).find() && !endsWith(name, ADDRESS)) || holdsCredential(name);
  }

  /** Whether the first word of a command is a flag whose value, the second, may be a credential. */
  public static boolean announcesCredential(String flag, String next) {
    return flag.startsWith("-")
        && !flag.contains("=")
        && !next.startsWith("--")
        && suggestsCredential(flag);
  }

  /** Whether it names a property, as {@code secretName} and {@code TOKEN_HOST} do. */
  public static boolean onlyDescribes(String name) {
    return endsWith(name, ABOUT_ONE) || endsWith(name, ADDRESS);
  }

  private static boolean endsWith(String name, Set<String> endings) {
    List<String> words = words(name);
    return !words.isEmpty() && endings.contains(words.getLast());
  }

  public static boolean holdsCredential(String name) {
    List<String> words = words(name);
    if (onlyDescribes(name) || isHarmlessToken(name)) {
      return false;
    }
    for (int i = 0; i < words.size(); i++) {
      boolean key = i > 0 && words.get(i).equals("key") && KINDS_OF_KEY.contains(words.get(i - 1));
      if (key || CREDENTIAL.matcher(words.get(i)).matches()) {
        return true;
      }
    }
    return false;
  }

  /** Whether it names a token such as {@code nextPageToken}. */
  public static boolean isHarmlessToken(String name) {
    return HARMLESS_TOKEN.matcher(String.join("", words(name))).matches();
  }

  /** The words of a name in any style, in lower case. */
  public static List<String> words(String name) {
    return BETWEEN_WORDS
        .splitAsStream(name)
        .filter(word -> !word.isEmpty())
        .map(word -> word.toLowerCase(Locale.ROOT))
        .toList();
  }
}
