package dev.tasuki.configuration.policy;

import dev.tasuki.configuration.binding.CrossReferences;
import dev.tasuki.configuration.binding.SortedMaps;
import dev.tasuki.configuration.secret.SecretReference;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * {@code api}: who may call the starter beside the members with configured tokens.
 *
 * @param session how long a login lasts, and how old an OIDC token may be
 */
public record ApiSettings(
    Duration session, SortedMap<String, Issuer> issuers, SortedMap<String, Client> clients) {
  /** The prefix of an API client's name when it is used as a requester. */
  public static final String CLIENT = CrossReferences.CLIENT;

  public static final ApiSettings NONE =
      new ApiSettings(Duration.ofHours(8), new TreeMap<>(), new TreeMap<>());

  public ApiSettings {
    issuers = SortedMaps.copyOf(issuers);
    clients = SortedMaps.copyOf(clients);
  }

  /** The client of a requester's name, such as {@code api:deployer}. */
  public Optional<Client> client(String requester) {
    return requester.startsWith(CLIENT)
        ? Optional.ofNullable(clients.get(requester.substring(CLIENT.length())))
        : Optional.empty();
  }

  /** Present if the requester is a client that is an AI agent. */
  public Optional<Agent> agent(String requester) {
    return client(requester).flatMap(Client::agent);
  }

  /** Without the clients and tokens that the other settings lack. */
  public ApiSettings keepingOnlyClientsOf(ApiSettings other) {
    SortedMap<String, Client> kept = new TreeMap<>();
    clients.forEach((name, it) -> {
      Client still = other.clients.get(name);
      if (still != null) {
        kept.put(
            name,
            new Client(
                name,
                it.tokens().stream().filter(still.tokens()::contains).toList(),
                it.oidc().filter(_ -> still.oidc().isPresent()),
                it.runbooks(),
                it.targets(),
                it.modes(),
                it.callback(),
                it.agent().map(agent -> agent.keepingOnlySignInOf(still.agent()))));
      }
    });
    return new ApiSettings(session, issuers, kept);
  }

  /**
   * An OpenID provider.
   *
   * @param url as the claim {@code iss} has it
   * @param keys URL of its JWK set; absent where discovery finds it
   * @param byMail whether a verified {@code email} stands for the member with that {@code mail}
   * @param assumeMailVerified whether it is verified where the token does not say
   * @param subjects member → the value of the claim {@code subjectClaim}
   * @param publicClientSecret what the device flow needs of every user, so no real secret
   * @param webUiAudience of the tokens that only the codec server accepts
   */
  public record Issuer(
      String name,
      String url,
      String audience,
      Optional<String> keys,
      boolean byMail,
      boolean assumeMailVerified,
      String subjectClaim,
      SortedMap<String, String> subjects,
      Optional<SecretReference> publicClientSecret,
      Optional<String> webUiAudience) {
    static final String SUB = "sub";

    public Issuer {
      subjects = SortedMaps.copyOf(subjects);
    }

    public boolean matchesSub() {
      return subjectClaim.equals(SUB);
    }

    /** Google leaves the scheme out of some tokens, and providers differ in the last slash. */
    public boolean isSpelled(String iss) {
      String whole = url.replaceFirst("/$", "");
      String said = iss.replaceFirst("/$", "");
      return said.equals(whole) || said.equals(whole.replaceFirst("^https?://", ""));
    }

    public boolean knowsPeople() {
      return byMail || !subjects.isEmpty();
    }
  }

  /**
   * Another system. It starts and views runs of these runbooks on these targets, and nothing else.
   */
  public record Client(
      String name,
      List<Token> tokens,
      Optional<Claims> oidc,
      List<String> runbooks,
      List<String> targets,
      List<String> modes,
      Optional<Callback> callback,
      Optional<Agent> agent) {
    public Client {
      tokens = List.copyOf(tokens);
      runbooks = List.copyOf(runbooks);
      targets = List.copyOf(targets);
      modes = List.copyOf(modes);
    }
  }

  /**
   * What holds in addition for a client that is an AI agent.
   *
   * @param perHour how many runs and notes it may make
   * @param actsFor members, and groups with {@code @}
   */
  public record Agent(int perHour, List<String> actsFor, Optional<AgentLogin> signIn) {
    static final int USUAL_PER_HOUR = 30;

    public Agent {
      actsFor = List.copyOf(actsFor);
    }

    private Agent keepingOnlySignInOf(Optional<Agent> other) {
      return new Agent(
          perHour, actsFor, signIn.filter(_ -> other.flatMap(Agent::signIn).isPresent()));
    }
  }

  /**
   * Which access tokens for the MCP endpoint stand for an agent.
   *
   * @param scopes that clients are told to ask the provider for
   */
  public record AgentLogin(Claims claims, List<String> scopes) {
    public AgentLogin {
      scopes = List.copyOf(scopes);
    }
  }

  /** What an OIDC token of the named issuer has to say, each claim exactly. */
  public record Claims(String issuer, SortedMap<String, String> values) {
    public Claims {
      values = SortedMaps.copyOf(values);
    }
  }

  /** Where a client hears of the states of its runs. Each secret gives one signature. */
  public record Callback(String url, List<SecretReference> secrets) {
    public Callback {
      secrets = List.copyOf(secrets);
    }
  }
}
