package dev.tasuki.configuration.policy;

import dev.tasuki.configuration.alert.StormsReader;
import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.CrossReferences.Kind;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.policy.ApiSettings.Claims;
import dev.tasuki.configuration.policy.ApiSettings.Client;
import dev.tasuki.configuration.policy.ApiSettings.Issuer;
import dev.tasuki.configuration.systems.PrivateUrls;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads {@code api}: OpenID providers, and the systems that start runs. */
public final class ApiReader {
  private static final List<String> MODES = Stream.of(Mode.values()).map(Mode::word).toList();
  private static final ValueForm<String> TEXT = (value, _) -> Optional.of(value.text());

  /** As RFC 6749 has it, so that it can stand in a header. */
  private static final Pattern SCOPE = Pattern.compile("[!#-\\[\\]-~]+");

  private ApiReader() {}

  public static ApiSettings api(Binder in) {
    in.declare("issuers", Kind.ISSUER);
    in.declare("clients", Kind.CLIENT);
    return new ApiSettings(
        StormsReader.duration(in, "session", Duration.ofMinutes(1))
            .orElse(ApiSettings.NONE.session()),
        in.named(
            "issuers",
            Text.of("noun.issuer"),
            name -> Text.of("subject.issuer", name),
            ApiReader::issuer),
        in.named(
            "clients",
            Text.of("noun.client"),
            name -> Text.of("subject.client", name),
            ApiReader::client));
  }

  private static Issuer issuer(String name, Binder in) {
    return new Issuer(
        name,
        in.required("url", ApiReader::privateUrl).orElse(""),
        in.required("audience", TEXT).orElse(""),
        in.value("keys", ApiReader::privateUrl),
        in.yaml().bool("by-mail").orElse(false),
        in.yaml().bool("assume-mail-verified").orElse(false),
        in.value("subject-claim", TEXT).orElse(Issuer.SUB),
        in.entries(
            "subjects",
            entry ->
                ValueForms.declared(Kind.MEMBER)
                    .read(entry.key(), in)
                    .flatMap(_ -> text(entry, in))),
        in.value("public-client-secret", ValueForms.secret("public-client-secret")),
        in.value("web-ui-audience", TEXT));
  }

  private static Client client(String name, Binder in) {
    Optional<ApiSettings.Agent> agent = in.optional("agent", ApiReader::agent);
    if (!in.has("oidc") && agent.flatMap(ApiSettings.Agent::signIn).isEmpty()) {
      in.yaml().require("tokens");
    }
    if (in.has("agent") && in.has("callback")) {
      in.refuse("callback", Text.of("api.agent-callback"), Text.of("api.agent-callback.hint"));
    }
    return new Client(
        name,
        MembersReader.tokens(ApiSettings.CLIENT + name, in),
        in.optional("oidc", ApiReader::claims),
        in.requiredValues("runbooks", Binder.name(Text.of("noun.runbook"))),
        in.requiredValues(
            "targets", ValueForms.declared(Kind.TARGET), Text.of("name.no-targets.hint")),
        in.requiredValues(
            "modes", ValueForms.oneOf(MODES, Text.of("noun.mode"), Text.of("known.modes"))),
        in.optional("callback", ApiReader::callback),
        agent);
  }

  private static ApiSettings.Agent agent(Binder in) {
    return new ApiSettings.Agent(
        in.yaml()
            .whole("per-hour", 1, 10_000)
            .map(Long::intValue)
            .orElse(ApiSettings.Agent.USUAL_PER_HOUR),
        in.values(
            "acts-for",
            (value, of) ->
                ValueForms.declared(value.text().startsWith("@") ? Kind.GROUP : Kind.MEMBER)
                    .read(value, of)),
        in.optional(
            "sign-in",
            login ->
                new ApiSettings.AgentLogin(
                    claims(login), login.values("scopes", ApiReader::scope))));
  }

  private static Optional<String> scope(Scalar value, Binder in) {
    return SCOPE.matcher(value.text()).matches()
        ? Optional.of(value.text())
        : in.isNo(value, Text.of("noun.oauth-scope"), Text.of("api.scope.hint"));
  }

  private static Claims claims(Binder in) {
    SortedMap<String, String> claims = in.entries("claims", entry -> text(entry, in));
    if (Set.of("iss", "aud").containsAll(claims.keySet())) {
      in.refuse(in.yaml().place(), Text.of("api.any-token"), Text.of("api.any-token.hint"));
    }
    return new Claims(in.required("issuer", ValueForms.declared(Kind.ISSUER)).orElse(""), claims);
  }

  private static ApiSettings.Callback callback(Binder in) {
    in.refuseEmpty("secrets", Text.of("api.no-secret"), Text.of("api.no-secret.hint"));
    return new ApiSettings.Callback(
        in.required("url", ApiReader::privateUrl).orElse(""),
        in.requiredValues("secrets", ValueForms.secret("secrets")));
  }

  public static Optional<String> text(Entry entry, Binder in) {
    if (entry.value() instanceof Scalar value) {
      return Optional.of(value.text());
    }
    in.wrongKind(Text.literal(entry.name()), entry.value(), Text.of("yaml.kind.text"));
    return Optional.empty();
  }

  private static Optional<String> privateUrl(Scalar value, Binder in) {
    return ValueForms.url(value, in)
        .flatMap(url ->
            PrivateUrls.isPrivate(URI.create(url))
                ? Optional.of(url)
                : in.isNo(value, Text.of("noun.https-url"), Text.of("write.https")));
  }
}
