package dev.tasuki.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import dev.tasuki.configuration.WebUi;
import dev.tasuki.e2e.Cli;
import dev.tasuki.e2e.console.Visitor.Form;
import dev.tasuki.e2e.console.Visitor.Seen;
import dev.tasuki.e2e.fixture.SharedServers;
import dev.tasuki.e2e.fixture.TemporaryNamespace;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who gets into the console, with real starters on a real Temporal server. */
final class ConsoleAccessIT {
  private static final DemoPerson HANAKO = new DemoPerson("hanako", "", "token-of-hanako");
  private static final DemoPerson TARO = new DemoPerson("taro", "", "token-of-taro");
  private static final DemoPerson CLIENT = new DemoPerson("api:deploy", "", "token-of-deploy");
  private static final DemoPerson AGENT = new DemoPerson("api:holmes", "", "token-of-holmes");

  /** It needs no worker. */
  private static final String PAGE = "/console/runbooks";

  @TempDir private static Path folder;
  private static TemporaryNamespace namespace;
  @AutoClose private static CodeFlowProvider provider;
  @AutoClose private static ConsoleStarter starter;

  /** Behind the same address. Its clock is 11 minutes ahead, and its file lacks Taro's token. */
  @AutoClose private static ConsoleStarter later;

  private static String settings;

  @BeforeAll
  static void start() throws IOException, JOSEException {
    namespace = TemporaryNamespace.create();
    provider = new CodeFlowProvider();
    String system = "runbooks: [node-replace], targets: [], modes: [diagnose]";
    settings =
        """
        temporal: { address: "%s", namespace: %s }
        people:
          members:
            hanako: { mail: hanako@example.com, %s }
            taro: { %s }
        api:
          issuers: { company: { url: "%s", audience: tasuki, by-mail: true } }
          clients:
            deploy: { %s, %s }
            holmes: { %s, %s, agent: {} }
        """
            .formatted(
                SharedServers.temporalAddress(),
                namespace.name(),
                tokens(HANAKO),
                tokens(TARO),
                provider.url(),
                tokens(CLIENT),
                system,
                tokens(AGENT),
                system);
    starter = starter(Duration.ZERO, settings + console("OWN_URL"));
    later =
        starter(
            Duration.ofMinutes(11), settings.replace(tokens(TARO), "") + console(starter.url()));
  }

  @AfterAll
  static void deleteNamespace() {
    namespace.close();
  }

  @AfterEach
  void restoreTheProvider() {
    provider.claims = UnaryOperator.identity();
    provider.down = false;
  }

  @Test
  void theCodeFlowLeadsToThePageThatWasAskedFor() {
    Visitor visitor = new Visitor(starter.url());
    Seen asked = visitor.follow(visitor.get(PAGE + "?q=node"));
    assertThat(asked.text()).contains("Sign in with company");

    Seen page =
        visitor.follow(
            visitor.get("/console/sign-in/provider?" + asked.response().uri().getRawQuery()));

    assertThat(page.response().uri()).hasPath(PAGE).hasQuery("q=node");
    assertThat(page.text()).contains("hanako");
    assertThat(signedIn(visitor.at(later.url()))).isTrue();
  }

  @Test
  void aCodeCountsOnceAndOnlyInTheBrowserThatAskedForIt() {
    Visitor own = new Visitor(starter.url());
    String callback = callback(own);
    Visitor copy = own.at(starter.url());
    Visitor other = new Visitor(starter.url());
    String stolen = callback(own.at(starter.url())).replaceFirst("&state=.*", "");

    assertThat(other.get(callback).text()).contains("not started in this browser");
    String itsState = callback(other).replaceFirst(".*&state=", "&state=");
    assertThat(other.get(stolen + itsState).text()).as("PKCE").contains("invalid_grant");
    assertThat(own.get(callback).status()).isEqualTo(303);
    assertThat(copy.get(callback).text()).contains("invalid_grant");
    assertThat(List.of(other, copy)).noneMatch(ConsoleAccessIT::signedIn);
  }

  @ParameterizedTest
  @CsvSource({
    "nonce, of-another, not for this sign-in",
    "aud, tasuki, not for this sign-in",
    "azp, another, not for this sign-in",
    "iss, https://other.example, not for this sign-in",
    "email, mallory@example.com, mallory@example.com"
  })
  void anIdTokenOfAnotherSignInOrOfNoMemberIsRefused(String claim, String value, String why) {
    provider.claims = claims -> claims.claim(claim, value);
    Visitor visitor = new Visitor(starter.url());

    assertThat(visitor.get(callback(visitor)).text()).contains(why);
    assertThat(signedIn(visitor)).isFalse();
  }

  @Test
  void whileTheProviderIsDownTheLinkOfTasukiOpenSignsIn() throws IOException {
    provider.down = true;
    Visitor visitor = new Visitor(starter.url());
    assertThat(visitor.get("/console/sign-in/provider").text()).contains("503", "tasuki open");
    Path token = Files.writeString(folder.resolve("token"), HANAKO.token());
    Files.setPosixFilePermissions(token, PosixFilePermissions.fromString("rw-------"));

    Cli.Said said =
        Cli.run(
            List.of(
                "open",
                "INC-2026-0007",
                "--server",
                starter.url(),
                "--credentials",
                token.toString()));

    assertThat(said.text()).contains("signs one browser in as hanako");
    String link =
        said.text().lines().filter(line -> line.startsWith("http")).findFirst().orElseThrow();
    assertThat(visitor.post(visitor.get(link).form("INC-2026-0007")).header("Location"))
        .isEqualTo("/console/incidents/INC-2026-0007");
    assertThat(signedIn(visitor)).isTrue();
    assertThat(visitor.get(link).header("Location"))
        .as("clicked again")
        .isEqualTo("/console/incidents/INC-2026-0007");
  }

  @Test
  void aLinkOutlivesPreviewsAndItsStarterAndThenWorksOnceAmongAllStarters() throws IOException {
    String link;
    try (ConsoleStarter gone = starter(Duration.ZERO, settings + console(starter.url()))) {
      link = Visitor.withoutOrigin(Visitor.link(gone.url(), HANAKO));
      Visitor preview = new Visitor(starter.url());
      assertThat(preview.get(link).text()).contains("Sign in as hanako");
      assertThat(preview.cookies()).isEmpty();

      String raced = Visitor.withoutOrigin(Visitor.link(gone.url(), HANAKO));
      assertThat(
              IntStream.range(0, 6)
                  .mapToObj(at -> new Visitor((at % 2 == 0 ? gone : starter).url()))
                  .map(visitor -> Await.beside(() -> visitor.post(raced, "").status()))
                  .toList()
                  .stream()
                  .map(Await::result))
          .containsExactlyInAnyOrder(303, 401, 401, 401, 401, 401);
    }

    assertThat(new Visitor(later.url()).post(link, "").text()).contains("has expired");
    assertThat(new Visitor(starter.url()).post(link, "").status()).isEqualTo(303);
    assertThat(new Visitor(starter.url()).get(link).text()).contains("has been used");
  }

  @Test
  void neitherAnAgentNorAnotherSystemNorASessionGetsALink() {
    StarterApi api = new StarterApi(starter.url());
    String cookie = Visitor.signedIn(starter.url(), HANAKO).cookies().values().iterator().next();

    assertThat(api.post("/api/v1/sign-in-links", AGENT, "").status()).isEqualTo(403);
    assertThat(api.post("/api/v1/sign-in-links", CLIENT, "").status()).isEqualTo(403);
    assertThat(api.post("/api/v1/sign-in-links", new DemoPerson("hanako", "", cookie), "").status())
        .isEqualTo(401);
    assertThat(
            new Visitor(starter.url())
                .get(PAGE, "Authorization", "Bearer " + AGENT.token())
                .status())
        .isEqualTo(303);
  }

  @Test
  void aSessionEndsWithItsTokenItsMailOrItsTime() throws IOException {
    Visitor taro = Visitor.signedIn(starter.url(), TARO);
    Visitor byToken = Visitor.signedIn(starter.url(), HANAKO);
    Visitor byMail = new Visitor(starter.url());
    byMail.get(callback(byMail));
    assertThat(List.of(taro, byToken, byMail)).allMatch(ConsoleAccessIT::signedIn);

    assertThat(signedIn(taro.at(later.url()))).isFalse();
    assertThat(signedIn(byToken.at(later.url()))).isTrue();
    String changed = settings.replace("hanako@", "h@").replace("api:\n", "api:\n  session: 10m\n");
    try (ConsoleStarter other = starter(Duration.ZERO, changed + console(starter.url()));
        ConsoleStarter late = starter(Duration.ofMinutes(11), changed + console(starter.url()))) {
      assertThat(signedIn(byMail.at(other.url()))).isFalse();
      assertThat(signedIn(byToken.at(other.url()))).isTrue();
      assertThat(signedIn(byToken.at(late.url()))).isFalse();
    }
    byToken.cookies().replaceAll((_, value) -> value.replaceFirst("^eyJ", "eyK"));
    assertThat(signedIn(byToken)).as("with a changed cookie").isFalse();
  }

  @Test
  void theCookieIsOutOfReachOfScriptsOtherSitesAndPlainHttp() throws IOException {
    try (ConsoleStarter behindTls =
        starter(Duration.ZERO, settings + console("https://tasuki.example.com"))) {
      String link = Visitor.link(behindTls.url(), HANAKO);

      Seen answer =
          new Visitor(behindTls.url())
              .post(Visitor.withoutOrigin(link), "", "Origin", "https://tasuki.example.com");

      assertThat(link).startsWith("https://tasuki.example.com/console/open?");
      assertThat(answer.header("Set-Cookie"))
          .startsWith("__Host-tasuki-session=")
          .containsIgnoringCase("; HttpOnly")
          .contains("; Secure", "; SameSite=Lax", "; Path=/")
          .doesNotContain("Domain");
    }
  }

  @Test
  void aFormOfAnotherSiteOrSessionDoesNothing() {
    Visitor visitor = Visitor.signedIn(starter.url(), HANAKO);
    Form signOut = visitor.get(PAGE).form("/sign-out");
    Form ofTaro = Visitor.signedIn(starter.url(), TARO).get(PAGE).form("/sign-out");
    String link = Visitor.link(starter.url(), TARO);

    assertThat(
            List.of(
                visitor.post(signOut.with("token", "")),
                visitor.post(ofTaro),
                visitor.post(signOut, "Origin", "https://evil.example"),
                visitor.post(signOut, "Origin", "null"),
                visitor.post(signOut, "Sec-Fetch-Site", "same-site"),
                visitor.post(link, "", "Sec-Fetch-Site", "cross-site")))
        .extracting(Seen::status)
        .containsOnly(403);
    visitor.get(signOut.action() + "?" + signOut.encoded());
    assertThat(visitor.get(PAGE).text()).contains("hanako");

    visitor.post(signOut, "Origin", starter.url(), "Sec-Fetch-Site", "same-origin");
    assertThat(signedIn(visitor)).isFalse();
    assertThat(visitor.follow(visitor.post("/console/status", "do=pause")).text())
        .contains("nothing was done");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        PAGE,
        "/console",
        "/console/sign-in",
        "/console/no/such",
        "/console/open?code=x",
        "/console/callback",
        "/console/assets/console.js"
      })
  void everyAnswerForbidsOtherSourcesFramingAndCaching(String address) {
    for (Visitor visitor :
        List.of(new Visitor(starter.url()), Visitor.signedIn(starter.url(), HANAKO))) {
      Seen answer = visitor.get(address);

      assertThat(answer.status()).isLessThan(500);
      assertThat(answer.header("Content-Security-Policy"))
          .contains(
              "default-src 'none'",
              "script-src 'self';",
              "frame-ancestors 'none'",
              "form-action 'self'")
          .doesNotContain("unsafe");
      assertThat(answer.header("X-Frame-Options")).isEqualTo("DENY");
      assertThat(answer.header("X-Content-Type-Options")).isEqualTo("nosniff");
      assertThat(answer.header("Cache-Control")).isEqualTo("no-store");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://evil.example/console",
        "//evil.example",
        "/\\evil.example",
        "/console@evil.example",
        "/console\r\nSet-Cookie: a=b",
        "/console/..//evil.example",
        "/console/%2e%2e//evil.example",
        "javascript:alert(1)"
      })
  void noWayInLeadsOnToAnotherSite(String target) {
    String next = "next=" + WebUi.encoded(target);
    Visitor visitor = new Visitor(starter.url());
    Seen toProvider = visitor.get("/console/sign-in/provider?" + next);

    assertThat(
            List.of(
                visitor.get(visitor.get(toProvider.header("Location")).header("Location")),
                visitor.post(Visitor.link(starter.url(), HANAKO) + "&" + next, ""),
                visitor.get("/console/language/ja?" + next)))
        .extracting(answer -> answer.header("Location"))
        .containsOnly("/console");
  }

  @Test
  void withoutItsKeyThereIsNoConsole() throws IOException {
    try (ConsoleStarter off = starter(Duration.ZERO, settings)) {
      Visitor visitor = Visitor.signedIn(starter.url(), HANAKO).at(off.url());

      assertThat(List.of("/", "/console", PAGE, "/console/sign-in", "/console/assets/console.css"))
          .allMatch(address -> visitor.get(address).status() == 404);
      assertThat(
              visitor.post(Visitor.withoutOrigin(Visitor.link(starter.url(), HANAKO)), "").status())
          .isEqualTo(404);
      assertThat(new StarterApi(off.url()).post("/api/v1/sign-in-links", HANAKO, "").body())
          .contains("the console is switched off");
    }
    assertThat(new Visitor(starter.url()).get("/").header("Location")).isEqualTo("/console");
  }

  /** Where the provider sends a visitor back to. */
  private static String callback(Visitor visitor) {
    return visitor
        .get(visitor.get("/console/sign-in/provider").header("Location"))
        .header("Location");
  }

  private static boolean signedIn(Visitor visitor) {
    return visitor.get(PAGE).status() == 200;
  }

  private static ConsoleStarter starter(Duration ahead, String text) throws IOException {
    return new ConsoleStarter(folder, Clock.offset(Clock.systemUTC(), ahead), text);
  }

  private static String console(String url) {
    return "console: { url: \"%s\", issuer: company, client-id: %s, client-secret: \"env:CLIENT_SECRET\" }\n"
        .formatted(url, CodeFlowProvider.CLIENT);
  }

  private static String tokens(DemoPerson holder) {
    return "tokens: [{ hash: \"%s\", expires: 2999-01-01 }]"
        .formatted(Json.digestOfText(holder.token()));
  }

  @Test
  void aCopyOfTheCookieIsWorthNothingAtAnyStarterAfterSigningOut() {
    Visitor visitor = Visitor.signedIn(starter.url(), HANAKO);
    List<Visitor> copies = List.of(visitor.at(starter.url()), visitor.at(later.url()));
    Visitor otherSession = Visitor.signedIn(starter.url(), HANAKO);
    assertThat(copies).allMatch(ConsoleAccessIT::signedIn);

    visitor.post(visitor.get(PAGE).form("/sign-out"));

    assertThat(copies).noneMatch(ConsoleAccessIT::signedIn);
    assertThat(signedIn(otherSession)).isTrue();
  }
}
