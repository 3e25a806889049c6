package dev.tasuki.catalogue.answer;

import dev.tasuki.catalogue.masking.CredentialNames;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides which values of variables and ConfigMaps may be shown, in findings and in differences: an
 * address, a number or a short word, unless its name suggests a credential.
 */
public final class SettingValues {
  private static final Pattern PLAIN =
      Pattern.compile("(?!.*[A-Za-z0-9]{24})[-a-z0-9.:,/$()_A-Z]{0,200}");
  private static final Pattern MIXED =
      Pattern.compile("(?![0-9]+[KMGT]i$)(?=.*[a-z])(?=.*[A-Z])(?=.*[0-9])[^$]*");
  private static final Pattern URL =
      Pattern.compile("([a-z][a-z0-9+:]{0,30}://)(?:\\S*@)?([-a-z0-9.]+(?::[0-9]+)?)(?:[/?;].*)?");
  private static final Pattern HOST = Pattern.compile("[a-z][-a-z0-9.]{0,200}:[0-9]{2,5}");
  private static final int LONGEST_URL = 1_000;

  /** A long word may be a key or a passphrase, unless the setting says what it names. */
  private static final Pattern LONG_WORD = Pattern.compile("[-\\w]{16,}");

  private static final Pattern NAMES_SOMETHING =
      Pattern.compile(
          "(?i)host|addr|server|endpoint|upstream|backend|broker|ur[il]|name|service|svc|queue|topic"
              + "|bucket|table|database|db$|region|zone|cluster|group|class|mode|profile|version");

  /** A role or a queue, which a diagnosis asks AWS about. */
  private static final Pattern AWS_NAME =
      Pattern.compile(
          "(arn:aws:iam::[0-9]{12}:role|https://sqs\\.[-a-z0-9]{1,30}\\.amazonaws\\.com/[0-9]{12})/[-\\w./]{1,200}");

  private SettingValues() {}

  /** Whether the whole value may be shown. */
  public static boolean isPlain(String name, String value) {
    if (AWS_NAME.matcher(value).matches()) {
      return true;
    }
    Optional<String> address = address(value);
    if (address.isPresent()) {
      return address.get().equals(value);
    }
    if (!PLAIN.matcher(value).matches() || MIXED.matcher(value).matches()) {
      return false;
    }
    boolean naming = NAMES_SOMETHING.matcher(name).find();
    if (naming && HOST.matcher(value).matches() && !CredentialNames.holdsCredential(name)) {
      return isUnmasked("tcp://" + value);
    }
    return !CredentialNames.suggestsCredential(name)
        && (naming || !LONG_WORD.matcher(value).matches())
        && isUnmasked(value);
  }

  /** The scheme, host and port of a URL, which may always be shown. */
  public static Optional<String> address(String value) {
    Matcher url = URL.matcher(value).region(0, Math.min(value.length(), LONGEST_URL));
    return url.matches() ? Optional.of(url.group(1) + url.group(2)) : Optional.empty();
  }

  private static boolean isUnmasked(String text) {
    return Masks.over(text).equals(text);
  }
}
