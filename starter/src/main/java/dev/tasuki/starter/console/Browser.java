package dev.tasuki.starter.console;

import dev.tasuki.configuration.ConsoleSettings;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.starter.api.ApiAuthentication;
import dev.tasuki.starter.console.form.FormValues;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.cookie.Cookie;
import io.micronaut.http.cookie.SameSite;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Base64;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads a browser request's cookies, language, time zone and origin. */
record Browser(HttpRequest<?> request, ConsoleSettings console) {
  static final String SESSION = "session";
  static final String SIGN_IN = "sign-in";
  static final String NOTICE = "notice";
  static final String LANGUAGE = "language";

  /** Set by the script, so it has no prefix and is no secret. */
  private static final String ZONE = "tasuki-zone";

  Optional<String> cookie(String name) {
    return request
        .getCookies()
        .findCookie(named(name))
        .map(Cookie::getValue)
        .filter(value -> !value.isEmpty());
  }

  /** Lax, since users come by links from Slack and mail. */
  Cookie set(String name, String value, Duration lasts) {
    return Cookie.of(named(name), value)
        .path("/")
        .httpOnly(true)
        .secure(console.isHttps())
        .sameSite(SameSite.Lax)
        .maxAge(lasts.toSeconds());
  }

  Cookie clear(String name) {
    return set(name, "", Duration.ZERO);
  }

  /** Cookies know no ports, and one machine may run several starters. */
  private String named(String name) {
    return console.isHttps()
        ? "__Host-tasuki-" + name
        : "tasuki-" + URI.create(console.origin()).getPort() + "-" + name;
  }

  PageWords words(TasukiConfiguration configuration, Instant now) {
    Locale language =
        cookie(LANGUAGE)
            .map(word -> ValueForms.LANGUAGES.get(word))
            .or(() ->
                request
                    .getHeaders()
                    .findFirst(HttpHeaders.ACCEPT_LANGUAGE)
                    .flatMap(Browser::preferred))
            .orElse(configuration.language());
    ZoneId zone =
        request
            .getCookies()
            .findCookie(ZONE)
            .map(Cookie::getValue)
            .flatMap(Browser::zone)
            .orElse(configuration.zone());
    return new PageWords(language, zone, now);
  }

  /** Browsers list languages in the order of preference. */
  private static Optional<Locale> preferred(String accepted) {
    return Stream.of(accepted.toLowerCase(Locale.ROOT).split(",", -1))
        .map(range -> range.strip().split("[-;]", -1)[0])
        .flatMap(word -> Stream.ofNullable(ValueForms.LANGUAGES.get(word)))
        .findFirst();
  }

  private static Optional<ZoneId> zone(String name) {
    try {
      return Optional.of(ZoneId.of(name));
    } catch (DateTimeException unknown) {
      return Optional.empty();
    }
  }

  /** The rule of the API's tokens holds for cookies too. */
  void checkPrivate() {
    if (!ApiAuthentication.keptPrivate(
        request.isSecure(), request.getRemoteAddress().getAddress())) {
      throw new RunbookException(RunbookError.UNAUTHENTICATED, Text.of("console.plain-http"));
    }
  }

  /** Refuses a form that a page of another origin has sent. Older browsers send only Origin. */
  void checkOwnForm() {
    boolean own =
        request
            .getHeaders()
            .findFirst("Sec-Fetch-Site")
            .map("same-origin"::equals)
            .or(() -> request.getOrigin().map(console.origin()::equals))
            .orElse(true);
    if (!own) {
      throw foreignForm();
    }
  }

  static RunbookException foreignForm() {
    return new RunbookException(RunbookError.NOT_ALLOWED, Text.of("console.foreign-form"));
  }

  /** Whether a script asks, to update a page that is open. */
  boolean polls() {
    // Temporal's Web UI sends the second with each call.
    return request.getHeaders().contains("Tasuki-Live")
        || request.getHeaders().contains("Caller-Type");
  }

  FormValues query() {
    return FormValues.parse(Objects.requireNonNullElse(request.getUri().getRawQuery(), ""));
  }

  /** Path and query, as they were sent. */
  String address() {
    URI uri = request.getUri();
    return uri.getRawPath() + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery());
  }

  String peer() {
    return "peer:" + request.getRemoteAddress().getAddress().getHostAddress();
  }

  static String packed(String text) {
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  static String unpacked(String value) {
    try {
      return new String(Base64.getUrlDecoder().decode(value), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException notOurs) {
      return "";
    }
  }
}
