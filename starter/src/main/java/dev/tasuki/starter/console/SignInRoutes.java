package dev.tasuki.starter.console;

import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.starter.identity.BrowserLogins;
import dev.tasuki.starter.identity.ConsoleSessions;
import dev.tasuki.starter.identity.SignInLinks;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Signing in and out, and the choice of language. */
@Controller
@ConsoleOn
@ExecuteOn(TaskExecutors.BLOCKING)
final class SignInRoutes {
  private static final Duration SIGNING_IN = Duration.ofMinutes(10);
  private static final Pattern OWN_PAGE =
      Pattern.compile(
          "(?![^?]*/(?:\\.|%2[eE]){2})"
              + ConsoleLinks.ROOT
              + "([/?](?:[\\w/?&=.:*+~@-]|%\\p{XDigit}{2})*+)?");
  private static final int LONGEST_ADDRESS = 2_000;

  private final Visits visits;
  private final BrowserLogins logins;
  private final SignInLinks links;
  private final ConsoleSessions sessions;

  SignInRoutes(Visits visits, BrowserLogins logins, SignInLinks links, ConsoleSessions sessions) {
    this.sessions = sessions;
    this.visits = visits;
    this.logins = logins;
    this.links = links;
  }

  /** Where a user may be sent on to: never another site. */
  static String next(String wanted) {
    return wanted.length() <= LONGEST_ADDRESS && OWN_PAGE.matcher(wanted).matches()
        ? wanted
        : ConsoleLinks.ROOT;
  }

  @Get("/")
  HttpResponse<?> root() {
    return HttpResponse.seeOther(URI.create(ConsoleLinks.ROOT));
  }

  @Get(Visits.SIGN_IN)
  HttpResponse<?> page(HttpRequest<?> request) {
    return anonymous(
        request, browser -> visits.signInPage(browser, HttpStatus.OK, "", Optional.empty()));
  }

  @Get(Visits.SIGN_IN + "/provider")
  HttpResponse<?> toProvider(HttpRequest<?> request) {
    return anonymous(
        request,
        browser -> {
          BrowserLogins.Started started = logins.start();
          String kept = started.secret() + "." + Browser.packed(next(browser.query().get("next")));
          return HttpResponse.seeOther(URI.create(started.url()))
              .cookie(browser.set(Browser.SIGN_IN, kept, SIGNING_IN));
        });
  }

  @Get(BrowserLogins.CALLBACK)
  HttpResponse<?> fromProvider(HttpRequest<?> request) {
    return anonymous(
        request,
        browser -> {
          Optional<List<String>> kept =
              browser.cookie(Browser.SIGN_IN).map(value -> List.of(value.split("\\.", 2)));
          ConsoleSessions.Begun session =
              logins.finish(kept.map(List::getFirst), browser.query()::get);
          return enter(browser, session, kept.map(List::getLast).map(Browser::unpacked).orElse(""))
              .cookie(browser.clear(Browser.SIGN_IN));
        });
  }

  /** Only asks: a chat program that fetches the link for a preview must not use it up. */
  @Get(SignInLinks.PATH)
  HttpResponse<?> link(HttpRequest<?> request) {
    return anonymous(
        request,
        browser -> {
          try {
            String member = links.member(browser.query().get("code"));
            return visits.signInPage(browser, HttpStatus.OK, member, Optional.empty());
          } catch (RunbookException e) {
            // Whoever has signed in with it, and clicks it again, wants its page.
            if (e.error() != RunbookError.UNAUTHENTICATED || visits.session(browser).isEmpty()) {
              throw e;
            }
            return HttpResponse.seeOther(URI.create(next(browser.query().get("next"))));
          }
        });
  }

  @Post(SignInLinks.PATH)
  @Consumes(MediaType.ALL)
  HttpResponse<?> useLink(HttpRequest<?> request) {
    return anonymous(
        request,
        browser -> {
          browser.checkOwnForm();
          return enter(
              browser, links.use(browser.query().get("code")), browser.query().get("next"));
        });
  }

  @Post(ConsoleLinks.ROOT + "/sign-out")
  @Consumes(MediaType.ALL)
  HttpResponse<?> signOut(HttpRequest<?> request, @Body byte[] body) {
    MutableHttpResponse<?> response =
        visits.act(
            request,
            body,
            _ -> {
              visits.browser(request).cookie(Browser.SESSION).ifPresent(sessions::end);
              return new PageReply.Moved(Visits.SIGN_IN, "");
            });
    return response.status() == HttpStatus.SEE_OTHER
        ? HttpResponse.seeOther(URI.create(Visits.SIGN_IN))
            .cookie(visits.browser(request).clear(Browser.SESSION))
        : response;
  }

  /** The choice stays in the browser. */
  @Get(ConsoleLinks.ROOT + "/language/{language:en|ja}")
  HttpResponse<?> language(HttpRequest<?> request, String language) {
    return anonymous(
        request,
        browser ->
            HttpResponse.seeOther(URI.create(next(browser.query().get("next"))))
                .cookie(browser.set(Browser.LANGUAGE, language, Duration.ofDays(365))));
  }

  private static MutableHttpResponse<?> enter(
      Browser browser, ConsoleSessions.Begun session, String next) {
    return HttpResponse.seeOther(URI.create(next(next)))
        .cookie(browser.set(Browser.SESSION, session.cookie(), session.lasts()));
  }

  private HttpResponse<?> anonymous(
      HttpRequest<?> request, Function<Browser, HttpResponse<?>> answer) {
    Browser browser = visits.browser(request);
    try {
      browser.checkPrivate();
      return answer.apply(browser);
    } catch (RunbookException e) {
      return visits.refused(browser, e);
    }
  }
}
