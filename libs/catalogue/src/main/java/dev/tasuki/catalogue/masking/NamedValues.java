package dev.tasuki.catalogue.masking;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds values that follow the name of a credential: in JSON, YAML, logfmt, headers and SQL. */
public final class NamedValues {
  private static final Pattern NAME_AND_SIGN =
      Pattern.compile(
          "(?<![\\w.-])(?<name>[\\w.-]{1,100}+|パスワード|トークン)(?<quote>\\\\{0,3}+[\"'])?+]?+"
              + "(?<sign>[ \\t]{0,20}+(?:=>|:=|[:=：＝]))(?<gap>[ \\t]{0,20}+)");

  /** A quick filter that lets most names skip the full check. */
  private static final List<String> HINTS =
      List.of(
          "pass",
          "pw",
          "secret",
          "token",
          "key",
          "credential",
          "auth",
          "cookie",
          "session",
          "パスワード",
          "トークン");

  /**
   * A comma, semicolon or ampersand ends a bare value only where another pair or a space follows.
   */
  static final String BARE =
      "(?:[^\\s,;&\"'\\\\]|\\\\(?![\"'nr])|[,;&](?![\\s\"']|$|(?:[\\w.-]{1,40}+|[A-Z][a-z]{1,20} [A-Za-z]{1,20})[=:]))++";

  private static final Pattern VALUE =
      Pattern.compile(
          "(?:\\[|b(?=['\"]))?(?:\"(?<double>(?:[^\"\\\\\\n]|\\\\.)*+)|'(?<single>[^'\\n]*+)|\\\\{1,3}+\"(?<escaped>(?:[^\\\\\\n]|\\\\++(?!\"))*+)|(?<bare>"
              + BARE
              + "))");

  private static final Pattern SCHEME_AND_VALUE =
      Pattern.compile(
          "(?i)(?:bearer|basic|token|digest|negotiate|ntlm|apikey|geniekey|splunk|ssws|oauth|bot|key) (?<secret>[^\\s\"'\\\\\\]]++)");

  private static final Pattern COOKIES =
      Pattern.compile("[^\\s=;\"']{1,100}+=[^\\s;\"']*+(?:; ?[^\\s=;\"']{1,100}+=[^\\s;\"']*+)*+");

  /** What programs print to say whether there is a credential. */
  private static final Pattern NO_VALUE =
      Pattern.compile(
          "(?i)yes|no|true|false|null|nil|<nil>|none|undefined|empty|unset|<|[\\[{(]?[]})]?|[|>]-?|\\{[\\w\"].*");

  /** What a plan prints in place of a value. */
  private static final Pattern IN_PLAN =
      Pattern.compile(
          "\\((?:sensitive(?: value)?|known after apply|write-only attribute)\\)(?!\\S| -> \")");

  /** The second value in {@code token = "old" -> "new"}. */
  private static final Pattern NEW_VALUE =
      Pattern.compile("\" -> \"(?<secret>(?:[^\"\\\\\\n]|\\\\.)*+)");

  /** The words with which the next part of an error begins, as in "cannot fetch token: timeout". */
  private static final Pattern PROSE =
      Pattern.compile(
          "(?:(?i:a|an|the|is|was|has|not|no|must|cannot|can|could|unable|unexpected|unknown|bad|invalid|incorrect|wrong|malformed|missing|required|expired|revoked|failed|failure|error|denied|forbidden|unauthorized|access|permission|authentication|authorization|connection|context|timeout|timed|request|response|status|server|operation|open|read|stat|dial|get|post|exec|exit|rpc|oauth2|x509|eof|secrets|signature|value|too|[45][0-9]{2})"
              + "|[A-Z][A-Za-z]*(?:Exception|Error|Err|Providers))[.:]?");

  private static final List<SecretForm> OTHER_FORMS =
      List.of(
          SecretForm.of(
              "passw secret sessiontoken apikey",
              "(?i)<[\\w:-]{0,30}(?:password|passwd|secret|secretaccesskey|sessiontoken|apikey)>(?<secret>[^<\\n]++)</"),
          SecretForm.of(
              "identified password",
              "(?i)\\b(?:identified (?:with \\w{1,40} )?by|password)[ (]\\\\?'(?<secret>[^'\\n]++)'"),
          SecretForm.of(
              "requirepass masterauth",
              "(?i)\\b(?:requirepass|masterauth)[\"']?[ \\t]+[\"']?(?<secret>[^\\s\"']++)"),
          SecretForm.of(
              "passw secret token key",
              "(?i)\"name\": ?\"\\w{0,60}(?:password|passwd|secret|token|api_?key|access_key)\", ?\"value\": ?\"(?<secret>[^\"\\n]++)"),
          // A plain word after it is a sentence, such as "Bearer authentication failed".
          SecretForm.of(
              "bearer",
              "\\b(?i:bearer)[ \\t]+(?![A-Za-z][-a-z]{0,19}(?![\\w~+/=-]|\\.\\w)|\\w{1,20}=\")(?<secret>[\\w.~+/=-]{8,}+)"));

  private static final Pattern BASIC =
      Pattern.compile(
          "\\b(?i:basic)[ \\t]+(?<secret>(?:[A-Za-z0-9+/]{4}){2,500}+(?:[A-Za-z0-9+/]{2,3})?+)(?<padding>={0,2})");

  private NamedValues() {}

  public static void find(SecretSpans spans) {
    if (spans.mentions(HINTS)) {
      findPairs(spans);
    }
    OTHER_FORMS.forEach(form -> form.find(spans));
    if (spans.mentions(List.of("basic"))) {
      findBasicLogins(spans);
    }
  }

  private static void findPairs(SecretSpans spans) {
    String text = spans.text();
    Matcher pair = NAME_AND_SIGN.matcher(text);
    int next = 0;
    while (pair.find(next)) {
      next = pair.end();
      if (HINTS.stream().anyMatch(pair.group("name").toLowerCase(Locale.ROOT)::contains)
          && CredentialNames.holdsCredential(pair.group("name"))
          && !isPartOfAnAddress(text, pair)) {
        next = Math.max(next, addValue(spans, pair));
      }
    }
  }

  private static void findBasicLogins(SecretSpans spans) {
    Matcher basic = BASIC.matcher(spans.text());
    while (basic.find()) {
      if (isUserAndPassword(basic.group("secret"))) {
        spans.add(basic.start("secret"), basic.end("padding"));
      }
    }
  }

  /**
   * An ARN, an image's tag, a host's port and a reference to a secret have a name and a colon too.
   */
  private static boolean isPartOfAnAddress(String text, Matcher pair) {
    if (!pair.group("sign").equals(":") || pair.group("quote") != null) {
      return false;
    }
    char before = pair.start() == 0 ? ' ' : text.charAt(pair.start() - 1);
    if (before == '/') {
      return true;
    }
    String after = text.substring(pair.end(), Math.min(text.length(), pair.end() + 20));
    return pair.group("gap").isEmpty()
        && (before == ':'
            || before == '@'
            || after.matches("(?s)(?:[:/]|(?:env|file|aws-secretsmanager)/).*")
            || (pair.group("name").matches(".*[-.].*")
                && after.matches("(?s)[0-9]{2,5}(?:\\W.*)?")));
  }

  /**
   * Adds the value after the name, if it is a real value, and returns the position at which to
   * continue.
   */
  private static int addValue(SecretSpans spans, Matcher pair) {
    String text = spans.text();
    String name = pair.group("name").toLowerCase(Locale.ROOT);
    Matcher value = VALUE.matcher(text).region(pair.end(), text.length());
    if (!value.lookingAt() || IN_PLAN.matcher(text).region(pair.end(), text.length()).lookingAt()) {
      return pair.end();
    }
    String form =
        Stream.of("double", "single", "escaped", "bare")
            .filter(one -> value.start(one) >= 0)
            .findFirst()
            .orElseThrow();
    int start = value.start(form);
    Matcher header =
        (name.endsWith("cookie") ? COOKIES : SCHEME_AND_VALUE)
            .matcher(text)
            .region(start, text.length());
    if (name.endsWith("cookie") && header.lookingAt()) {
      spans.add(start, header.end());
      return header.end();
    }
    if (name.endsWith("authorization") && header.lookingAt()) {
      spans.add(header.start("secret"), header.end());
      return header.end();
    }
    if (!form.equals("bare")) {
      spans.add(start, value.end(form));
      Matcher next = NEW_VALUE.matcher(text).region(value.end(form), text.length());
      if (next.lookingAt()) {
        spans.add(next.start("secret"), next.end());
      }
      return value.end(form);
    }
    int end = withoutClosingBrackets(text, start, value.end(form));
    if (isNoCredential(pair, text.substring(start, end)) || namesAnObject(text, pair)) {
      // What is long was searched for nothing, and a name within it would begin that search again.
      return end - start > 200 ? end - 200 : pair.end();
    }
    spans.add(start, end);
    return end;
  }

  private static boolean namesAnObject(String text, Matcher pair) {
    return pair.group("sign").strip().equals(":")
        && ObjectNames.isAt(text, pair.start(), pair.end(), pair.group("quote") != null);
  }

  private static int withoutClosingBrackets(String text, int start, int end) {
    int last = end;
    while (last > start && ")]}".indexOf(text.charAt(last - 1)) >= 0) {
      last--;
    }
    return last;
  }

  private static boolean isNoCredential(Matcher pair, String value) {
    String name = pair.group("name");
    boolean spaced = !pair.group("gap").isEmpty();
    // In "password= user=shop" the value is empty.
    if (spaced
        && pair.group("quote") == null
        && pair.group("sign").equals("=")
        && value.matches("\\w+=[^=].*")) {
      return true;
    }
    if (NO_VALUE.matcher(value).matches() || (name.equals("PWD") && value.startsWith("/"))) {
      return true;
    }
    if (name.matches("(?i).*tokens|secrets") && value.matches("[0-9]{1,9}")) {
      return true;
    }
    return spaced && pair.group("sign").strip().equals(":") && PROSE.matcher(value).matches();
  }

  private static boolean isUserAndPassword(String base64) {
    return new String(Base64.getDecoder().decode(base64), UTF_8)
        .matches("[^\\p{C}\\uFFFD:]*:[^\\p{C}\\uFFFD]*");
  }
}
