package dev.tasuki.configuration.systems;

import dev.tasuki.catalogue.http.PathPattern;
import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.CrossReferences.Kind;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads {@code systems}. One reader collects the keys of one system. */
public final class SystemsReader {
  private static final List<String> KINDS =
      Stream.of(SystemKind.values()).map(SystemKind::word).toList();
  private static final ValueForm<String> WORD = ValueForms.like("[!-9;-~]{1,200}", "team-a");
  private static final ValueForm<String> ENTRY = ValueForms.like("[a-z0-9][-a-z0-9]{0,62}", "ops");
  private static final ValueForm<String> CONNECT_ID =
      ValueForms.like("[-0-9a-f]{36}", "846ec553-a005-41c0-8341-0123456789ab");
  private static final ValueForm<String> TICKET_TYPE = ValueForms.like(".{1,63}", "Incident");
  private static final ValueForm<String> REPOSITORY =
      ValueForms.like("[-\\w]+/[-\\w.]+", "acme/shop");

  private static final ValueForm<String> HOST =
      ValueForms.like("[a-z0-9][-a-z0-9.]{0,252}(:[0-9]{1,5})?", "auth.example.com");
  private static final ValueForm<String> HOSTS =
      ValueForms.like("(\\*\\.)?[a-z0-9][-a-z0-9.]{0,252}(:[0-9]{1,5})?", "*.cdn.example.com");

  private static final ValueForm<String> NESTED_REPOSITORY =
      ValueForms.like("[-\\w.]+(/[-\\w.]+){1,20}", "acme/shop");

  private final Binder in;
  private final Optional<String> followed;
  private final SortedMap<String, String> settings = new TreeMap<>();
  private final SortedMap<String, SecretReference> secrets = new TreeMap<>();

  private SystemsReader(Binder in, Optional<String> followed) {
    this.in = in;
    this.followed = followed;
  }

  /** Whether the section {@code runbooks} names a repository, and so is read with the systems. */
  public static boolean followsBranch(Binder root) {
    return FollowedBranchReader.repositoryName(root).isPresent();
  }

  public static NamedSystems systems(Binder root, boolean allowLoopback) {
    Optional<String> followed = FollowedBranchReader.repositoryName(root);
    SortedMap<String, NamedSystem> all =
        root.named(
            "systems",
            Text.of("noun.system"),
            name -> Text.of("subject.system", name),
            (name, in) -> system(name, in, followed));
    Optional<FollowedBranch> branch =
        followed.flatMap(
            _ -> root.section("runbooks", in -> FollowedBranchReader.read(in, all.values())));
    // A Git server without a token is declared only for the starter, and no step can use it.
    branch
        .map(it -> it.repository().system())
        .filter(system -> !system.has("token") && !system.has("app-id"))
        .ifPresent(system -> all.remove(system.name()));
    return new NamedSystems(all, allowLoopback, branch);
  }

  private static NamedSystem system(String name, Binder in, Optional<String> followed) {
    Optional<SystemKind> kind =
        in.required(
                "kind",
                ValueForms.oneOf(KINDS, Text.of("noun.system.kind"), Text.of("known.kinds")))
            .map(word -> SystemKind.valueOf(word.toUpperCase(Locale.ROOT).replace("-", "_")));
    if (kind.isEmpty()) {
      // Which keys it may have depends on its kind.
      in.yaml().unread().forEach(entry -> in.yaml().skip(entry.name()));
    }
    SystemsReader empty = new SystemsReader(in, followed);
    SystemsReader keys = kind.map(empty::keysOf).orElse(empty);
    return new NamedSystem(
        name,
        kind.orElse(SystemKind.PROMETHEUS),
        in.values("targets", ValueForms.declared(Kind.TARGET)),
        keys.settings,
        keys.secrets,
        kind.equals(Optional.of(SystemKind.HTTP))
            ? RequestsReader.requests(name, keys.secretHeaders(), in)
            : List.of());
  }

  private SystemsReader keysOf(SystemKind kind) {
    return switch (kind) {
      case ALERTMANAGER -> monitoring();
      case PROMETHEUS -> monitoring().labels();
      case DATADOG ->
          http("https://api.datadoghq.com")
              .secret("api-key")
              .secret("application-key")
              .require("api-key", "application-key")
              .labels();
      case PAGERDUTY ->
          http("https://api.pagerduty.com")
              .setting("events-url", SystemsReader::address, "https://events.pagerduty.com")
              .secret("api-key")
              .mapping("services", ValueForms.secret("services"), secrets);
      case JIRA_CLOUD, JIRA_DATA_CENTER ->
          http()
              .login()
              .require("url", "token", "projects")
              .setting("site-url", SystemsReader::address)
              .setting("default-type", TICKET_TYPE)
              .mapping("projects", ValueForms.like("[A-Z][A-Z0-9_]{0,30}", "OPS"), settings)
              .mapping(
                  "priorities",
                  ValueForms.like("sev[1-4]", "sev1"),
                  ValueForms.like(".{1,60}", "Highest"),
                  settings);
      case GITHUB ->
          http("https://api.github.com")
              .githubLogin()
              .setting("default-type", TICKET_TYPE)
              .setting("site-url", SystemsReader::address)
              .mapping("projects", REPOSITORY, settings)
              .repositories(REPOSITORY);
      case GITLAB ->
          http("https://gitlab.com")
              .secret("token")
              .mapping("projects", NESTED_REPOSITORY, settings)
              .repositories(NESTED_REPOSITORY);
      case GITEA -> http().secret("token").require("url").repositories(REPOSITORY);
      case HELM -> charts();
      case CODEPIPELINE ->
          aws()
              .require("account", "region", "projects")
              .mapping("projects", ValueForms.like("[-\\w.@]{1,100}", "shop-release"), settings);
      case SMTP -> smtp().sender();
      case SES -> aws().require("account", "region").sender();
      case CONNECT ->
          aws()
              .setting("instance", CONNECT_ID)
              .setting("flow", CONNECT_ID)
              .setting("from", ValueForms.PHONE)
              .require("account", "instance", "flow", "from");
      case TWILIO -> twilio();
      case TEAMS, GOOGLE_CHAT -> secret("webhook").require("webhook");
      case HTTP -> ownApi();
      case BACKSTAGE -> http().require("url").secret("token");
      case SERVICE_FILES -> path("folder").require("folder");
    };
  }

  private SystemsReader repositories(ValueForm<String> project) {
    Map<String, Map<String, String>> declared =
        in.named(
            "repositories",
            Text.of("noun.repository"),
            name -> Text.of("subject.repository", name),
            (name, one) ->
                DeclaredRepository.settings(
                    name, one, project, followed.equals(Optional.of(name))));
    for (Map<String, String> keys : declared.values()) {
      settings.putAll(keys);
    }
    boolean onlyFollowed =
        followed.isPresent()
            && declared.keySet().equals(Set.of(followed.get()))
            && settings.getOrDefault("paths." + followed.get(), "").isEmpty()
            && settings.getOrDefault("read-paths." + followed.get(), "").isEmpty()
            && settings.keySet().stream().noneMatch(key -> key.startsWith("projects."));
    return onlyFollowed || isGithubApp() ? this : require("token");
  }

  /** A token, or a GitHub App, which goes by its id or its client id. */
  private SystemsReader githubLogin() {
    secret("token")
        .setting("app-id", ValueForms.like("[0-9]{1,18}|Iv[\\w.]{1,60}", "123456"))
        .setting("installation-id", ValueForms.like("[0-9]{1,18}", "7654321"))
        .secret("private-key");
    if (isGithubApp() && in.has("token")) {
      in.refuse("token", Text.of("system.app-and-token"), Text.of("hint.remove-it"));
    }
    return isGithubApp() ? require("app-id", "private-key") : this;
  }

  private boolean isGithubApp() {
    return Stream.of("app-id", "installation-id", "private-key").anyMatch(in::has);
  }

  /** A registry is kept under the address at which it is asked. */
  private SystemsReader charts() {
    setting(
        "url",
        (value, _) -> {
          String url = value.text().replaceFirst("^oci://", "https://");
          if (!url.equals(value.text())) {
            settings.put("registry", "true");
          }
          return address(new Scalar(value.place(), url, value.style(), url, value.layout()), in);
        });
    in.values("other-hosts", HOSTS).forEach(host -> settings.put("other-hosts." + host, host));
    return way().login().setting("login-host", HOST).require("url");
  }

  private SystemsReader ownApi() {
    http().login().require("url");
    mapping("secret-headers", RequestsReader::header, ValueForms.secret("secret-headers"), secrets);
    aws().setting("signing-name", ValueForms.like("[a-z0-9][-a-z0-9]{0,62}", "es"));
    if (in.has("region") || in.has("signing-name")) {
      require("account");
    }
    boolean authorization = secretHeaders().stream().anyMatch("Authorization"::equalsIgnoreCase);
    if (in.has("account") && (in.has("token") || authorization)) {
      in.refuse("account", Text.of("request.signed-and-token"), Text.of("hint.remove-it"));
    }
    if (in.has("token") && authorization) {
      in.refuse("token", Text.of("request.authorization-twice"), Text.of("hint.remove-it"));
    }
    return setting(
        "health",
        (value, _) ->
            value.text().contains("{")
                ? in.isNo(
                    value, Text.of("noun.system.value"), Text.of("system.example.hint", "/healthz"))
                : RequestsReader.path(value, in).map(PathPattern::text));
  }

  private List<String> secretHeaders() {
    return secrets.keySet().stream()
        .filter(key -> key.startsWith("secret-headers."))
        .map(key -> key.substring(key.indexOf('.') + 1))
        .toList();
  }

  private SystemsReader smtp() {
    setting("host", ValueForms.like("[A-Za-z0-9][-A-Za-z0-9.]{0,252}", "smtp.example.com"))
        .require("host")
        .path("certificate-authority");
    setting("tls", ValueForms.like("starttls|implicit|none", "starttls"), "starttls")
        .setting("user", WORD)
        .secret("password");
    String tls = settings.getOrDefault("tls", "");
    int usualPort = Map.of("implicit", 465, "none", 25).getOrDefault(tls, 587);
    settings.put("port", in.value("port", ValueForms.PORT).orElse(usualPort).toString());
    if (in.has("password") && tls.equals("none")) {
      in.refuse(
          "tls", Text.of("mail.password-unencrypted"), Text.of("mail.password-unencrypted.hint"));
    }
    return in.has("user") || in.has("password") ? require("user", "password") : this;
  }

  private SystemsReader sender() {
    in.values("domains", ValueForms.like("[a-z0-9][-a-z0-9.]{0,252}", "example.com"))
        .forEach(domain -> settings.put("domains." + domain, domain));
    return setting("from", ValueForms.MAIL).require("from");
  }

  /** The account logs in, unless {@code user} names an API key. */
  private SystemsReader twilio() {
    http(in.has("flow") ? "https://studio.twilio.com" : "https://api.twilio.com")
        .setting("account-sid", ValueForms.like("AC[0-9a-f]{32}", "AC" + "0".repeat(32)))
        .setting("flow", ValueForms.like("FW[0-9a-f]{32}", "FW" + "0".repeat(32)))
        .setting("from", ValueForms.PHONE)
        .secret("token")
        .require("account-sid", "token", "from");
    return setting("user", WORD, settings.getOrDefault("account-sid", ""));
  }

  private SystemsReader path(String key) {
    return setting(key, (value, _) -> ValueForms.path(value, in).map(Path::toString));
  }

  private SystemsReader http(String usualUrl) {
    settings.put("url", usualUrl);
    return http();
  }

  private SystemsReader http() {
    return setting("url", SystemsReader::address).way();
  }

  private SystemsReader way() {
    return setting("proxy", SystemsReader::address).path("certificate-authority");
  }

  /** Without a user, the token is a bearer token; with a user, it is the password. */
  private SystemsReader login() {
    setting("user", WORD).secret("token");
    return in.has("user") ? require("token") : this;
  }

  private SystemsReader aws() {
    return setting("account", ValueForms.declared(Kind.ACCOUNT))
        .setting("region", ValueForms.REGION);
  }

  private SystemsReader require(String... keys) {
    Stream.of(keys).forEach(in.yaml()::require);
    return this;
  }

  private SystemsReader setting(String key, ValueForm<String> form) {
    in.value(key, form).ifPresent(value -> settings.put(key, value));
    return this;
  }

  private SystemsReader setting(String key, ValueForm<String> form, String usual) {
    settings.put(key, usual);
    return setting(key, form);
  }

  private SystemsReader secret(String key) {
    in.value(key, ValueForms.secret(key)).ifPresent(value -> secrets.put(key, value));
    return this;
  }

  private SystemsReader monitoring() {
    return http()
        .login()
        .require("url")
        .setting("tenant", WORD)
        .setting(
            "tenant-header", ValueForms.like("[-A-Za-z0-9]+", "THANOS-TENANT"), "X-Scope-OrgID")
        .aws();
  }

  /**
   * Reads the labels that select the targets' series in a system that also stores those of other
   * clusters.
   */
  private SystemsReader labels() {
    return mapping(
        "labels",
        ValueForms.like("[A-Za-z_]\\w{0,62}", "cluster"),
        ValueForms.like("[-\\w.:/]{1,200}", "prod-a"),
        settings);
  }

  private <T> SystemsReader mapping(String key, ValueForm<T> form, Map<String, T> into) {
    return mapping(key, ENTRY, form, into);
  }

  private <T> SystemsReader mapping(
      String key, ValueForm<String> names, ValueForm<T> form, Map<String, T> into) {
    in.<T>entries(
            key,
            entry -> {
              if (entry.value() instanceof Scalar value) {
                return names.read(entry.key(), in).flatMap(_ -> form.read(value, in));
              }
              in.wrongKind(
                  Text.of("subject.quoted", entry.name()),
                  entry.value(),
                  Text.of("yaml.kind.text"));
              return Optional.empty();
            })
        .forEach((name, value) -> into.put(key + "." + name, value));
    return this;
  }

  /** One with a password or a query may hold a secret, so it is not shown. */
  private static Optional<String> address(Scalar value, Binder in) {
    if (value.text().matches("(?s).*[@?#].*")) {
      in.refuse(
          Place.ofFile(value.place().file()),
          Text.of("system.address-has-extras", value.place().line()),
          Text.of("system.address-has-extras.hint"));
      return Optional.empty();
    }
    return ValueForms.baseUrl(value, in);
  }
}
