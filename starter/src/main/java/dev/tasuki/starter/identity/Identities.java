package dev.tasuki.starter.identity;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.ApiSettings;
import dev.tasuki.configuration.policy.Member;
import dev.tasuki.configuration.policy.Token;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Looks up configured members and clients by their credentials. */
public final class Identities {
  private final TasukiConfiguration configuration;
  private final Clock clock;
  private final OidcLogins logins;

  public Identities(TasukiConfiguration configuration, OidcLogins logins, Clock clock) {
    this.configuration = configuration;
    this.logins = logins;

    this.clock = clock;
  }

  /**
   * The person or client of a configured token, an OIDC token or a session. It may wait for an
   * OpenID provider. Every configured token is compared, so that the time tells nothing.
   *
   * @throws RunbookException {@code UNAUTHENTICATED} when the token is unknown or expired
   */
  public Person byToken(String shown) {
    Optional<Holder> found = Optional.empty();
    for (Holder one : holders()) {
      if (SecretComparison.hasHash(shown, one.token().hash())) {
        found = Optional.of(one);
      }
    }
    Optional<String> loggedIn = found.isPresent() ? Optional.empty() : logins.holder(shown);
    if (loggedIn.isPresent()) {
      return person(loggedIn.get());
    }

    Holder holder =
        found.orElseThrow(
            () -> new RunbookException(RunbookError.UNAUTHENTICATED, Text.of("token.unknown")));
    LocalDate today = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
    if (!today.isBefore(holder.token().expires())) {
      throw new RunbookException(
          RunbookError.UNAUTHENTICATED,
          Text.of("token.expired", holder.name(), holder.token().expires()));
    }
    return person(holder.name());
  }

  /**
   * As {@link #byToken}, and also the agent of an access token that is for the MCP endpoint alone.
   */
  public Person atMcpEndpoint(String shown) {
    return logins.agent(shown).map(this::person).orElseGet(() -> byToken(shown));
  }

  /** What a session of the console may rest on. Throws as {@link #byToken} does. */
  Credential credential(String shown) {
    String member = byToken(shown).name();
    if (holders().stream().anyMatch(one -> SecretComparison.hasHash(shown, one.token().hash()))) {
      String token = Json.digestOfText(Json.digestOfText(shown));
      return new Credential(member, clock.instant(), Optional.empty(), Optional.of(token));
    }
    OidcLogin login = logins.login(shown).orElseThrow();
    return new Credential(member, login.at(), Optional.of(login), Optional.empty());
  }

  /** The user of Temporal's Web UI, by the ID token. Throws as {@link #byToken} does. */
  public Optional<Person> byWebUiToken(String shown) {
    return logins.userOfWebUi(shown).map(this::person);
  }

  /** The person behind a Slack user id, such as {@code U012AB3CD}; empty if nobody is. */
  public Optional<Person> bySlackUser(String user) {
    return configuration.people().members().values().stream()
        .filter(member -> member.slackUser().filter(user::equals).isPresent())
        .findFirst()
        .map(Member::name)
        .map(this::person);
  }

  /** Nothing is kept from one request to the next, so a token ends with the file that had it. */
  private List<Holder> holders() {
    List<Holder> holders = new ArrayList<>();
    BiConsumer<String, List<Token>> add =
        (name, tokens) -> tokens.forEach(token -> holders.add(new Holder(name, token)));
    configuration.people().members().forEach((name, member) -> add.accept(name, member.tokens()));
    configuration
        .api()
        .clients()
        .forEach((name, client) -> add.accept(ApiSettings.CLIENT + name, client.tokens()));
    return holders;
  }

  private Person person(String name) {
    return new Person(name, configuration.people().groupsOf(name, clock.instant()));
  }

  private record Holder(String name, Token token) {}
}
