package dev.tasuki.starter.console;

import dev.tasuki.configuration.ConsoleSettings;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.WebUi;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.starter.api.HttpProblems;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.console.form.FormValues;
import dev.tasuki.starter.console.form.PostedForm;
import dev.tasuki.starter.file.Downloads;
import dev.tasuki.starter.identity.ConsoleSessions;
import dev.tasuki.starter.identity.SecretComparison;
import dev.tasuki.values.error.ErrorCategory;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import io.micronaut.http.HttpMethod;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MutableHttpResponse;
import jakarta.inject.Singleton;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The only way from a request to a {@link Visit}: checks the session, and of a post also its origin
 * and its token. Turns replies and refusals into pages.
 */
@Singleton
public final class Visits {
  static final String SIGN_IN = ConsoleLinks.ROOT + "/sign-in";
  private static final Logger LOG = LoggerFactory.getLogger(Visits.class);
  private static final int LONGEST_NOTICE = 500;

  private final TasukiConfiguration configuration;
  private final ConsoleSessions sessions;
  private final Audit audit;
  private final Clock clock;

  Visits(TasukiConfiguration configuration, ConsoleSessions sessions, Audit audit, Clock clock) {
    this.configuration = configuration;
    this.sessions = sessions;
    this.audit = audit;
    this.clock = clock;
  }

  /** Answers a GET, which changes nothing. */
  public MutableHttpResponse<?> show(HttpRequest<?> request, Function<Visit, PageReply> page) {
    Browser browser = browser(request);
    Optional<String> notice =
        browser.cookie(Browser.NOTICE).filter(_ -> !browser.polls()).map(Browser::unpacked);
    MutableHttpResponse<?> response =
        signedIn(
            browser,
            () -> FormValues.NONE,
            visit -> {
              Visit told =
                  notice
                      .filter(text -> !text.isEmpty())
                      .map(text -> visit.saying(new Banner(text, List.of(), "")))
                      .orElse(visit);
              return respond(browser, told, HttpStatus.OK, page);
            });
    return notice.isPresent() ? response.cookie(browser.clear(Browser.NOTICE)) : response;
  }

  /**
   * Answers a form.
   *
   * @param page shown with the reason, and with what was typed, if the order is refused
   */
  public MutableHttpResponse<?> act(
      HttpRequest<?> request,
      byte[] body,
      Function<Visit, PageReply> order,
      Function<Visit, PageReply> page) {
    return posted(
        request,
        body,
        (browser, visit) -> {
          try {
            return response(browser, visit, HttpStatus.OK, order.apply(visit));
          } catch (RunbookException e) {
            return respond(
                browser, visit.saying(said(e, visit)), HttpProblems.status(e.error()), page);
          }
        });
  }

  /** Answers a form that has no page of its own, such as that of a download. */
  public MutableHttpResponse<?> act(
      HttpRequest<?> request, byte[] body, Function<Visit, PageReply> order) {
    return posted(request, body, (browser, visit) -> respond(browser, visit, HttpStatus.OK, order));
  }

  /** Answers a request that changes nothing with a page that is not made from a template. */
  public MutableHttpResponse<?> serve(
      HttpRequest<?> request, Function<Visit, MutableHttpResponse<?>> answer) {
    Browser browser = browser(request);
    return signedIn(
        browser,
        () -> FormValues.NONE,
        visit -> {
          if (request.getMethod() == HttpMethod.POST) {
            browser.checkOwnForm();
          }
          return answer.apply(visit);
        });
  }

  private MutableHttpResponse<?> posted(
      HttpRequest<?> request,
      byte[] body,
      BiFunction<Browser, Visit, MutableHttpResponse<?>> then) {
    Browser browser = browser(request);
    return signedIn(
        browser,
        () -> PostedForm.of(request, body).values(),
        visit -> {
          browser.checkOwnForm();
          if (!SecretComparison.same(visit.form().get("token"), visit.formToken())) {
            throw Browser.foreignForm();
          }
          return then.apply(browser, visit);
        });
  }

  Browser browser(HttpRequest<?> request) {
    return new Browser(request, configuration.console().orElseThrow());
  }

  Optional<ConsoleSessions.Session> session(Browser browser) {
    return browser.cookie(Browser.SESSION).flatMap(sessions::read);
  }

  /** The page to sign in, with why the request was refused. */
  MutableHttpResponse<?> refused(Browser browser, RunbookException why) {
    audit.refused("access", browser.peer(), browser.request().getPath(), why);
    return signInPage(browser, HttpProblems.status(why.error()), "", Optional.of(why));
  }

  /**
   * The page of those who are not signed in.
   *
   * @param member whom the one-time link of this request stands for; empty without one
   */
  MutableHttpResponse<?> signInPage(
      Browser browser, HttpStatus status, String member, Optional<RunbookException> why) {
    PageWords words = browser.words(configuration, clock.instant());
    SignInPage page =
        new SignInPage(
            browser.console().origin(),
            browser.console().signIn().map(ConsoleSettings.SignIn::issuer),
            member,
            browser.address(),
            SignInRoutes.next(browser.query().get("next")),
            why.map(e -> Banner.of(e, words)),
            browser.query().find("unsent").isPresent());
    return PageTemplates.html(status, "signIn", Map.of("words", words, "page", page));
  }

  private MutableHttpResponse<?> signedIn(
      Browser browser, Supplier<FormValues> form, Function<Visit, MutableHttpResponse<?>> then) {
    try {
      browser.checkPrivate();
      Optional<ConsoleSessions.Session> session = session(browser);
      if (session.isEmpty()) {
        String unsent = browser.request().getMethod() == HttpMethod.POST ? "&unsent=1" : "";
        return browser.polls()
            ? HttpResponse.unauthorized()
            : HttpResponse.seeOther(
                URI.create(SIGN_IN + "?next=" + WebUi.encoded(browser.address()) + unsent));
      }
      return then.apply(
          new Visit(
              session.get().person(),
              browser.words(configuration, clock.instant()),
              browser.address(),
              browser.query(),
              form.get(),
              session.get().formToken(),
              Optional.empty()));
    } catch (RunbookException e) {
      return refused(browser, e);
    }
  }

  private static MutableHttpResponse<?> respond(
      Browser browser, Visit visit, HttpStatus status, Function<Visit, PageReply> page) {
    try {
      return response(browser, visit, status, page.apply(visit));
    } catch (RunbookException e) {
      HttpStatus failed = HttpProblems.status(e.error());
      Map<String, Object> parameters =
          Map.of("visit", visit, "why", said(e, visit), "status", failed.getCode());
      return PageTemplates.html(failed, "problem", parameters);
    }
  }

  private static Banner said(RunbookException refusal, Visit visit) {
    if (refusal.error().category() == ErrorCategory.INTERNAL) {
      LOG.error("{} failed", visit.address(), refusal);
    }
    return Banner.of(refusal, visit.words());
  }

  private static MutableHttpResponse<?> response(
      Browser browser, Visit visit, HttpStatus status, PageReply reply) {
    return switch (reply) {
      case PageReply.Screen it ->
          PageTemplates.html(status, it.template(), Map.of("visit", visit, "page", it.page()));
      case PageReply.Moved it ->
          HttpResponse.seeOther(URI.create(it.path()))
              .cookie(
                  browser.set(
                      Browser.NOTICE,
                      Browser.packed(ShortText.of(it.notice(), LONGEST_NOTICE)),
                      Duration.ofMinutes(1)));
      case PageReply.Download it -> Downloads.of(it.name(), it.type(), it.content());
    };
  }
}
