package dev.tasuki.catalogue.masking;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the logins in URLs and data source names, and URLs that are credentials themselves. */
public final class UrlSecrets {
  private static final Pattern AFTER_SCHEME =
      Pattern.compile("(?::|%3[Aa])(?://|\\\\/\\\\/)(?<rest>(?:(?!://)[^\\s\"'<>]){1,1000}+)");

  /** The host that ends a login. An image's digest follows an at sign too. */
  private static final Pattern HOST = Pattern.compile("@(?!sha256:)[-\\w.\\[\\]:,%$(){}]*+(?!@)");

  private static final Pattern PORT_AND_PATH = Pattern.compile("(?s)[0-9]{1,5}[/?#,;].*");

  /** A user name of this length and without a password is a token, as in Sentry's addresses. */
  private static final int TOKEN_AS_USER = 16;

  private static final String PATH = "(?<secret>[^\\s\"'<>\\\\]{8,}+)";

  private static final List<SecretForm> FORMS =
      List.of(
          // Go's drivers for MySQL, and others that leave the scheme out.
          SecretForm.of(
              "@",
              "(?<![^\\s\"'=(\\[,])[\\w.-]{1,64}+:(?!//)(?<secret>[^\\s\"']{1,200}?)@(?:(?:tcp[46]?|unix)\\(|/\\w|(?!sha256:)[-\\w.]{1,253}+:[0-9]{2,5}\\b)"),
          SecretForm.of(
              "jdbc:oracle", "jdbc:oracle:\\w{1,10}:\\w{1,64}/(?<secret>[^\\s@]{1,200}+)@"),
          SecretForm.of(
              "key= sig= signature= auth= jwt= hmac=",
              "(?i)[?&;](?:key|sig|signature|x-amz-signature|x-goog-signature|auth|jwt|hmac)=(?<secret>[^\\s&\"'<>\\\\]++)"),
          SecretForm.of("code=", "[?&]code=(?<secret>[^\\s&\"'<>\\\\]{16,}+)"),
          SecretForm.of(
              "slack",
              "hooks\\.slack(?:-gov)?\\.com/(?:services|workflows|triggers|actions|commands)/"
                  + PATH),
          SecretForm.of("discord", "discord(?:app)?\\.com/api/(?:v[0-9]{1,2}/)?webhooks/" + PATH),
          SecretForm.of("office", "\\.office(?:365)?\\.com/webhook(?:b2)?/" + PATH),
          SecretForm.of("zapier", "hooks\\.zapier\\.com/hooks/" + PATH),
          SecretForm.of(
              "pagerduty", "events\\.(?:eu\\.)?pagerduty\\.com/(?:integration|x-ere)/" + PATH),
          SecretForm.of(
              "hc-ping nosnch cronitor heartbeat /with/key",
              "(?:hc-ping\\.com|nosnch\\.in|cronitor\\.link/p|/api/v1/heartbeat|/with/key)/"
                  + PATH),
          SecretForm.of("telegram", "api\\.telegram\\.org/bot(?<secret>[^\\s/\"']++)"),
          // Mattermost, Rocket.Chat and most others put a long random word there.
          SecretForm.of(
              "hook",
              "/(?:web)?hooks?/(?:[-\\w]{1,15}/){0,3}(?=[-\\w]{0,40}[0-9])(?<secret>(?=[-\\w]{20})[-\\w/]++)"));

  private UrlSecrets() {}

  public static void find(SecretSpans spans) {
    findLogins(spans, true);
    FORMS.forEach(form -> form.find(spans));
  }

  /** Finds the passwords of logins, and if asked to also the user names that may be tokens. */
  static void findLogins(SecretSpans spans, boolean users) {
    Matcher url = AFTER_SCHEME.matcher(spans.text());
    boolean hasALogin = spans.text().contains("@");
    while (hasALogin && url.find()) {
      addLogin(spans, url.start("rest"), url.group("rest"), users);
    }
  }

  /** Passwords are often not encoded, so one may hold slashes and at signs. */
  private static void addLogin(SecretSpans spans, int start, String rest, boolean users) {
    Matcher host = HOST.matcher(rest);
    if (!host.find()) {
      return;
    }
    String login = rest.substring(0, host.start());
    int colon = login.indexOf(':');
    String user = colon < 0 ? login : login.substring(0, colon);
    if (user.contains("/") || user.contains("?") || user.startsWith("[")) {
      return;
    }
    if (users
        && user.length() >= TOKEN_AS_USER
        && user.matches("[A-Za-z0-9_]*[0-9][A-Za-z0-9_]*")) {
      spans.add(start, start + user.length());
    }
    if (colon >= 0 && !PORT_AND_PATH.matcher(login.substring(colon + 1)).matches()) {
      spans.add(start + colon + 1, start + login.length());
    }
  }
}
