package dev.tasuki.configuration.outbound;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.outbound.OutboundSettings.Proxying;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads {@code outbound}, and the variables that stand in for its keys. */
public final class OutboundReader {
  private OutboundReader() {}

  /** All that the section says. */
  public record Section(OutboundSettings settings, boolean allowLoopback) {}

  public static Section outbound(Binder in, Map<String, String> environment) {
    ValueForm<String> yesOrNo =
        ValueForms.matching(
            "true|false", Text.of("noun.system.value"), Text.of("system.example.hint", "true"));
    return new Section(
        settings(in, environment),
        in.value("allow-loopback", yesOrNo).map(Boolean::valueOf).orElse(false));
  }

  private static OutboundSettings settings(Binder in, Map<String, String> environment) {
    OutboundSettings usual = ofVariables(environment);
    Optional<Proxying> proxy = in.value("proxy", OutboundReader::proxy);
    return new OutboundSettings(
        proxy.orElse(usual.proxy()),
        // The login in a variable belongs to the proxy of that variable.
        login(in).or(() -> usual.login().filter(_ -> proxy.isEmpty())),
        in.has("no-proxy") ? in.values("no-proxy", OutboundReader::entry) : usual.noProxy(),
        in.value("certificate-authority", ValueForms::path));
  }

  /** What the variables alone say, for a command that has no {@code tasuki.yml}. */
  public static OutboundSettings ofVariables(Map<String, String> environment) {
    // Other programs read NO_PROXY too, so an entry of another form is no error there.
    List<NoProxyEntry> noProxy =
        firstSet(environment, "NO_PROXY", "no_proxy").map(environment::get).stream()
            .flatMap(list -> Stream.of(list.split("[,\\s]+")))
            .flatMap(entry -> NoProxyEntry.parse(entry).stream())
            .toList();
    Optional<String> variable = firstSet(environment, "HTTPS_PROXY", "https_proxy");
    if (variable.isEmpty()) {
      return new OutboundSettings(
          new OutboundSettings.Unset(), Optional.empty(), noProxy, Optional.empty());
    }
    String url = environment.getOrDefault(variable.get(), "");
    return new OutboundSettings(
        HttpProxy.parse(url)
            .<Proxying>map(proxy -> new OutboundSettings.Through(proxy, false))
            .orElseGet(() -> new OutboundSettings.Unusable(variable.get())),
        variable.filter(_ -> url.contains("@")).map(ProxyLogin.InVariable::new),
        noProxy,
        Optional.empty());
  }

  private static Optional<String> firstSet(Map<String, String> environment, String... names) {
    return Stream.of(names)
        .filter(name -> !environment.getOrDefault(name, "").isBlank())
        .findFirst();
  }

  private static Optional<Proxying> proxy(Scalar value, Binder in) {
    if (value.text().equals("none")) {
      return Optional.of(new OutboundSettings.Direct());
    }
    if (value.text().contains("@")) {
      in.refuse(
          Place.ofFile(value.place().file()),
          Text.of("outbound.login-in-proxy"),
          Text.of("outbound.login-in-proxy.hint"));
      return Optional.empty();
    }
    return HttpProxy.parse(value.text())
        .<Proxying>map(proxy -> new OutboundSettings.Through(proxy, true))
        .or(() -> in.isNo(value, Text.of("noun.proxy"), Text.of("outbound.proxy.hint")));
  }

  private static Optional<ProxyLogin> login(Binder in) {
    if (!in.has("proxy-user") && !in.has("proxy-password")) {
      return Optional.empty();
    }
    in.yaml().require("proxy-user");
    Optional<String> user = in.yaml().text("proxy-user");
    return in.required("proxy-password", ValueForms.secret("proxy-password"))
        .flatMap(password -> user.map(name -> new ProxyLogin.Written(name, password)));
  }

  private static Optional<NoProxyEntry> entry(Scalar value, Binder in) {
    Optional<NoProxyEntry> entry = NoProxyEntry.parse(value.text());
    if (entry.isEmpty()) {
      in.refuse(
          value.place(),
          Text.of("outbound.no-proxy", value.text()),
          Text.of("outbound.no-proxy.hint"));
    }
    return entry;
  }
}
