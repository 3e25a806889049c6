package dev.tasuki.configuration.systems;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.CrossReferences.Kind;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.systems.ProbeSettings.AllowedHosts;
import dev.tasuki.configuration.systems.ProbeSettings.DatabaseTls;
import dev.tasuki.values.message.Text;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads {@code probes}. */
public final class ProbesReader {
  private static final int DNS_PORT = 53;
  private static final ValueForm<String> HOST =
      ValueForms.matching(
          "(?:\\*\\.)?[a-z0-9][-a-z0-9.]{0,252}|" + AllowedHosts.IPV4 + "/(?:3[0-2]|[12]?[0-9])",
          Text.of("noun.host-domain-or-network"),
          Text.of("probes.host.hint"));
  private static final ValueForm<String> TABLE =
      ValueForms.matching(
          "[A-Za-z_]\\w{0,62}(?:\\.[A-Za-z_]\\w{0,62})?",
          Text.of("noun.name-of-table"),
          Text.of("write.example", "tasuki_probe"));
  static final SortedMap<String, DatabaseTls> TLS =
      new TreeMap<>(
          Map.of(
              "verify",
              DatabaseTls.VERIFY,
              "encrypt",
              DatabaseTls.ENCRYPT,
              "none",
              DatabaseTls.NONE));

  private ProbesReader() {}

  public static ProbeSettings probes(Binder in) {
    return new ProbeSettings(
        in.list("allow", Text.of("subject.quoted", "probes.allow"), ProbesReader::allowed),
        in.named(
            "resolvers",
            Text.of("noun.resolver"),
            name -> Text.of("subject.resolver", name),
            (_, resolver) -> servers(resolver)));
  }

  private static AllowedHosts allowed(Binder in) {
    in.refuseEmpty("ports", Text.of("value.empty", "ports"), Text.of("probes.ports-empty.hint"));
    return new AllowedHosts(
        in.requiredValues("hosts", HOST),
        ports(in),
        in.value("certificate-authority", ValueForms::path),
        in.values("secrets", secret("secrets")),
        in.value("account", ValueForms.declared(Kind.ACCOUNT)).orElse(""),
        in.yaml().word("database-tls", TLS).orElse(DatabaseTls.VERIFY),
        in.value("probe-table", TABLE));
  }

  /**
   * An omitted key allows all ports. A key without a value allows only port 0, on which nothing
   * listens.
   */
  private static List<Integer> ports(Binder in) {
    List<Integer> ports = in.values("ports", ValueForms.PORT);
    return in.isBlank("ports", "(none)") ? List.of(0) : ports;
  }

  private static List<InetSocketAddress> servers(Binder in) {
    in.refuseEmpty(
        "servers", Text.of("value.empty", "servers"), Text.of("write.example", "10.0.0.2"));
    int port = in.value("port", ValueForms.PORT).orElse(DNS_PORT);
    return in.requiredValues(
        "servers",
        (value, _) -> {
          try {
            return Optional.of(new InetSocketAddress(InetAddress.ofLiteral(value.text()), port));
          } catch (IllegalArgumentException e) {
            return in.isNo(value, Text.of("noun.ip-address"), Text.of("write.example", "10.0.0.2"));
          }
        });
  }

  static ValueForm<String> secret(String key) {
    return ValueForms.secret(
        key, "secret:(?:env|file|aws-secretsmanager)/\\S+", Text.of("secret.provider.hint"));
  }
}
