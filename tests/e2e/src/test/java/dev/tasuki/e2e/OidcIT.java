package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.identity.Identities;
import dev.tasuki.starter.identity.OidcLogins;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whom OIDC tokens and sessions stand for, and for how long. */
final class OidcIT {
  private static final Instant NOW = Instant.parse("2027-01-10T09:00:00Z");
  private static final SigningKeys KEYS = SigningKeys.make("starter-1");
  private static final String SETTINGS =
      """
      keys: { verifying: [{ id: starter-1, public: "%s" }] }
      people:
        members: { hanako: { mail: hanako@example.com }, taro: { mail: taro@example.com } }
        groups: { "@sre": [hanako] }
      api:
        session: 2h
        issuers: { company: { url: "%s", audience: tasuki, by-mail: true, subjects: { taro: u-2 } } }
        clients:
          deployer:
            oidc: { issuer: company, claims: { sub: pipeline, ref: main } }
            runbooks: []
            targets: []
            modes: []
      """;

  private static final String WITH_AGENT =
      SETTINGS
          + """
              hosted:
                runbooks: []
                targets: []
                modes: []
                agent: { sign-in: { issuer: company, claims: { azp: hosted, groups: sre } } }
          links: { starter: "https://tasuki.example.com" }
          """;
  private static final String MCP = "https://tasuki.example.com/api/v1/mcp";

  @AutoClose private final FakeIssuer issuer = new FakeIssuer();
  private final Path file;

  OidcIT(@TempDir Path folder) {
    file = folder.resolve("tasuki.yml");
  }

  private record Starter(OidcLogins logins, Identities identities) {
    String who(String token) {
      try {
        return identities.byToken(token).name();
      } catch (RunbookException e) {
        assertThat(e.getMessage()).doesNotContain(token);
        return e.error().name();
      }
    }
  }

  private Loaded read(String settings) throws IOException {
    return ConfigurationReader.read(
        Files.writeString(file, settings.formatted(KEYS.publicText(), issuer.url())),
        new TreeMap<>());
  }

  private Starter starter(Instant now, String settings) throws IOException {
    TasukiConfiguration configuration = read(settings).configuration().orElseThrow();
    Clock clock = Clock.fixed(now, ZoneOffset.UTC);
    OidcLogins logins = new OidcLogins(configuration, KEYS.signer(), Outbound.UNSET, clock);
    return new Starter(logins, new Identities(configuration, logins, clock));
  }

  private JWTClaimsSet.Builder hanako() {
    return issuer.claims(NOW);
  }

  private JWTClaimsSet.Builder subject(String subject) {
    return hanako().claim("email", null).subject(subject);
  }

  @Test
  void aTokenStandsForOneMemberOrClientWithTheGroupsOfTheFile() throws IOException {
    Starter starter = starter(NOW, SETTINGS);
    assertThat(
            starter
                .identities()
                .byToken(issuer.token(hanako().claim("groups", List.of("@admins")))))
        .isEqualTo(new Person("hanako", List.of("@sre")));
    assertThat(starter.who(issuer.token(subject("u-2")))).isEqualTo("taro");
    assertThat(starter.who(issuer.token(subject("pipeline").claim("ref", "main"))))
        .isEqualTo("api:deployer");
    issuer.rotate();
    assertThat(starter.who(issuer.token(hanako()))).isEqualTo("hanako");
  }

  @Test
  void everyOtherTokenIsRefused() throws Exception {
    Starter starter = starter(NOW, SETTINGS);
    assertThat(
            List.of(
                hanako().audience("other"),
                hanako().issuer(issuer.url() + "/other"),
                hanako().expirationTime(null),
                hanako().issueTime(null),
                hanako().subject(null),
                issuer.claims(NOW.minusSeconds(400)),
                issuer.claims(NOW.plusSeconds(400)),
                hanako().issueTime(Date.from(NOW.minus(Duration.ofHours(2)))),
                hanako().notBeforeTime(Date.from(NOW.plusSeconds(200))),
                hanako().claim("email_verified", false),
                hanako().claim("email_verified", null),
                hanako().claim("email", "hana\u212Ao@example.com"),
                hanako().claim("email", "taro@example.com"),
                hanako().subject("u-2"),
                subject("pipeline"),
                subject("pipeline").claim("ref", "main2")))
        .allSatisfy(claims ->
            assertThat(starter.who(issuer.token(claims)))
                .as("%s", claims.build())
                .isEqualTo("UNAUTHENTICATED"));
    SignedJWT symmetric = new SignedJWT(new JWSHeader(JWSAlgorithm.HS256), hanako().build());
    symmetric.sign(new MACSigner(new byte[32]));
    String head = issuer.token(hanako()).split("\\.", -1)[0];
    assertThat(
            List.of(
                symmetric.serialize(),
                new PlainJWT(hanako().build()).serialize(),
                FakeIssuer.token(hanako(), FakeIssuer.newKey("first")),
                "ey.x.y",
                head + ".bnVsbA.eA",
                head + ".e30.eA",
                head + "." + "W1tb".repeat(1500) + ".eA",
                "tss_a.b.c",
                "tss_"))
        .allSatisfy(token -> assertThat(starter.who(token)).isEqualTo("UNAUTHENTICATED"));
  }

  @Test
  void unknownKeysDoNotFloodTheProviderAndItsAbsenceIsSaid() throws IOException {
    Starter starter = starter(NOW, SETTINGS);
    String unknown = FakeIssuer.token(hanako(), FakeIssuer.newKey("unknown"));
    for (int i = 0; i < 1_000; i++) {
      assertThat(starter.who(unknown)).isNotEqualTo("hanako");
    }
    assertThat(issuer.keyRequests).hasValueLessThan(10);
    assertThat(starter.who(issuer.token(hanako()))).isEqualTo("hanako");
    String withoutKeys =
        SETTINGS.replace("by-mail", "keys: \"" + issuer.url() + "/gone\", by-mail");
    assertThat(starter(NOW, withoutKeys).who(issuer.token(hanako())))
        .isEqualTo("ISSUER_UNREACHABLE");
  }

  @Test
  void aSessionEndsOnTimeOrWithItsMemberAndCannotBeProlonged() throws IOException {
    Starter starter = starter(NOW, SETTINGS);
    String session = starter.logins().begin(issuer.token(hanako())).token();
    Instant end = NOW.plus(Duration.ofHours(2));
    assertThat(starter(end.minusSeconds(1), SETTINGS).who(session)).isEqualTo("hanako");
    assertThat(
            List.of(
                starter(end, SETTINGS),
                starter(end, SETTINGS.replace("2h", "9h")),
                starter(end.minusSeconds(1), SETTINGS.replace("2h", "1h")),
                starter(NOW, SETTINGS.replace("hanako@", "left@"))))
        .allSatisfy(later -> assertThat(later.who(session)).isEqualTo("UNAUTHENTICATED"));
    String other = starter.logins().begin(issuer.token(subject("u-2"))).token();
    assertThat(
            starter.who(
                other.substring(0, other.indexOf('.')) + session.substring(session.indexOf('.'))))
        .isEqualTo("UNAUTHENTICATED");
    assertThatThrownBy(() -> starter.logins().begin(session))
        .hasMessageContaining("only the OIDC token");
  }

  @Test
  void settingsThatWouldLetStrangersInAreRefused() throws IOException {
    assertThat(
            read(SETTINGS
                    .replace("sub: pipeline, ref: main", "aud: tasuki")
                    .replace("by-mail", "keys: \"http://id.invalid/keys\", by-mail")
                    .replace("2h", "25h"))
                .text(Locale.ENGLISH))
        .contains("every token of the issuer", "is no https URL", "session is out of bounds");
  }

  /** What a hosted client gets when Hanako signs in. */
  private JWTClaimsSet.Builder ofHostedClient() {
    return hanako().audience(MCP).claim("azp", "hosted").claim("groups", List.of("staff", "sre"));
  }

  @Test
  void aTokenForTheMcpEndpointIsTheAgentThereAndNobodyElsewhere() throws IOException {
    Starter starter = starter(NOW, WITH_AGENT);
    String token = issuer.token(ofHostedClient());
    String forBoth = issuer.token(ofHostedClient().audience(List.of(MCP, "tasuki")));

    assertThat(starter.identities().atMcpEndpoint(token))
        .isEqualTo(new Person("api:hosted", List.of()));
    for (String one : List.of(token, forBoth)) {
      assertThat(starter.who(one)).isEqualTo("UNAUTHENTICATED");
      assertThatThrownBy(() -> starter.logins().begin(one))
          .hasMessageContaining("opens nothing else");
      assertThatThrownBy(() -> starter.identities().byWebUiToken(one))
          .hasMessageContaining("opens nothing else");
    }
    assertThatThrownBy(() -> starter.identities().atMcpEndpoint(forBoth))
        .hasMessageContaining("separate tokens");
  }

  @Test
  void noOtherTokenBecomesTheAgent() throws IOException {
    Identities identities = starter(NOW, WITH_AGENT).identities();

    assertThat(identities.atMcpEndpoint(issuer.token(ofHostedClient().audience("tasuki"))).name())
        .isEqualTo("hanako");
    assertThat(
            List.of(
                issuer.token(ofHostedClient().audience("https://other.example.com/api/v1/mcp")),
                issuer.token(ofHostedClient().issuer(issuer.url() + "/other")),
                issuer.token(ofHostedClient().claim("groups", List.of("staff"))),
                issuer.token(ofHostedClient().claim("azp", null)),
                issuer.token(ofHostedClient().expirationTime(Date.from(NOW.minusSeconds(100)))),
                FakeIssuer.token(ofHostedClient(), FakeIssuer.newKey("first"))))
        .allSatisfy(token ->
            assertThatThrownBy(() -> identities.atMcpEndpoint(token))
                .isInstanceOfSatisfying(
                    RunbookException.class,
                    e -> assertThat(e.error()).isEqualTo(RunbookError.UNAUTHENTICATED)));
  }

  @Test
  void aSignInThatEveryTokenFitsIsRefusedAndSoIsAScopeThatNoHeaderCanHold() throws IOException {
    String settings = WITH_AGENT.replace("{ azp: hosted, groups: sre }", "{}, scopes: ['a b']");

    assertThat(read(settings).text(Locale.ENGLISH))
        .contains("every token of the issuer", "is no OAuth scope");
    assertThat(read(settings).text(Locale.JAPANESE)).contains("OAuth のスコープ", "1 語");
  }
}
