package dev.tasuki.starter.api;

import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.api.login.LoginIssuer;
import dev.tasuki.protocol.api.login.SessionAnswer;
import dev.tasuki.protocol.api.login.SignInLink;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.starter.identity.OidcLogins;
import dev.tasuki.starter.identity.SecretComparison;
import dev.tasuki.starter.identity.SignInLinks;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.time.Clock;
import java.util.List;
import java.util.Map;

/** Logging in, over HTTP. */
@Controller
@ExecuteOn(TaskExecutors.BLOCKING)
final class SessionRoutes {
  /** The one route that takes no token. */
  static final String ISSUERS = "/api/v1/issuers";

  private final OidcLogins logins;
  private final SignInLinks links;
  private final Secrets secrets;
  private final Journal journal;
  private final Clock clock;

  SessionRoutes(
      OidcLogins logins, SignInLinks links, Secrets secrets, Journal journal, Clock clock) {
    this.logins = logins;
    this.links = links;
    this.secrets = secrets;
    this.journal = journal;
    this.clock = clock;
  }

  @Get(ISSUERS)
  List<LoginIssuer> issuers() {
    return logins.issuers(secrets);
  }

  @Post("/api/v1/sign-in-links")
  @Consumes(MediaType.ALL)
  HttpResponse<SignInLink> link(HttpRequest<?> request) {
    return HttpResponse.ok(links.make(bearer(request)))
        .header(HttpHeaders.CACHE_CONTROL, "no-store");
  }

  @Post("/api/v1/sessions")
  @Consumes(MediaType.ALL)
  HttpResponse<SessionAnswer> begin(HttpRequest<?> request) {
    SessionAnswer session = logins.begin(bearer(request));
    journal.keep(
        JournalEntry.of(
            "session",
            clock.instant(),
            session.person(),
            "login",
            Map.of("expires", session.expires().toString())));
    return HttpResponse.ok(session).header(HttpHeaders.CACHE_CONTROL, "no-store");
  }

  private static String bearer(HttpRequest<?> request) {
    return SecretComparison.bearer(request.getHeaders().findFirst(HttpHeaders.AUTHORIZATION))
        .orElseThrow();
  }
}
