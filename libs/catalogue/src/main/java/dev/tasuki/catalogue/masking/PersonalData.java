package dev.tasuki.catalogue.masking;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds mail addresses and card numbers. */
public final class PersonalData {
  /** Not a login at a host and port, a unit of systemd, or a module with its version. */
  private static final Pattern MAIL =
      Pattern.compile(
          "(?<![\\w.%+-])(?<!://)(?!git@)(?<secret>[\\w.%+-]{1,64}?(?:@|%40)(?:[A-Za-z0-9-]{1,63}+\\.){1,6}"
              + "(?!(?:service|socket|slice|local|internal|svc)\\b)[A-Za-z]{2,24}+)(?![\\w-]|\\.\\w|:[0-9])");

  private static final Pattern DIGITS =
      Pattern.compile(
          "(?<![\\w.-])(?:[0-9]{14,16}|[0-9]{4}([ -])[0-9]{4}\\1[0-9]{4}\\1[0-9]{4}|[0-9]{4}([ -])[0-9]{6}\\2[0-9]{4,5})(?![\\w-]|\\.[0-9])");

  /** Visa, Mastercard, JCB, Discover and UnionPay; American Express; Diners Club. */
  private static final Pattern ISSUED =
      Pattern.compile(
          "(?:4[0-9]|5[1-5]|2[2-7]|35|6[0245])[0-9]{14}|3[47][0-9]{13}|3[068][0-9]{12}");

  private PersonalData() {}

  public static void find(SecretSpans spans) {
    if (spans.text().contains("@") || spans.text().contains("%40")) {
      spans.addAll(MAIL);
    }
    Matcher number = DIGITS.matcher(spans.text());
    while (number.find()) {
      String digits = number.group().replaceAll("[ -]", "");
      if (ISSUED.matcher(digits).matches() && hasLuhnCheckDigit(digits)) {
        spans.add(number.start(), number.end());
      }
    }
  }

  private static boolean hasLuhnCheckDigit(String digits) {
    int sum = 0;
    for (int fromEnd = 0; fromEnd < digits.length(); fromEnd++) {
      int digit = digits.charAt(digits.length() - 1 - fromEnd) - '0';
      int weighted = fromEnd % 2 == 0 ? digit : 2 * digit;
      sum += weighted / 10 + weighted % 10;
    }
    return sum % 10 == 0;
  }
}
