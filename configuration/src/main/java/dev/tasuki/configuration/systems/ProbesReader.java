package dev.tasuki.configuration.systems;

import dev.tasuki.configuration.Binder;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.CrossReferences.Kind;
import dev.tasuki.configuration.ValueForm;
import dev.tasuki.configuration.ValueForms;
import dev.tasuki.configuration.systems.ProbeSettings.AllowedHosts;
import dev.tasuki.configuration.systems.ProbeSettings.DatabaseTls;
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
      ValueForm.matching(
          "(?:\\*\\.)?[a-z0-9][-a-z0-9.]{0,252}|" + AllowedHosts.IPV4 + "/(?:3[0-2]|[12]?[0-9])",
          "host, domain or network",
          "write db.example.com, \"*.example.com\" or 10.0.0.0/16");
  private static final ValueForm<String> TABLE =
      ValueForm.matching(
          "[A-Za-z_]\\w{0,62}(?:\\.[A-Za-z_]\\w{0,62})?",
          "name of a table",
          "write one such as tasuki_probe");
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
        in.list("allow", "\"probes.allow\"", ProbesReader::allowed),
        in.named("resolvers", "a resolver", "the resolver ", (_, resolver) -> servers(resolver)));
  }

  private static AllowedHosts allowed(Binder in) {
    in.refuseEmpty("ports", "\"ports\" is empty", "name a port, or leave the key out to allow all");
    return new AllowedHosts(
        in.requiredValues("hosts", HOST),
        ports(in),
        in.value("certificate-authority", ValueForms::path),
        in.values("secrets", secret("secrets")),
        in.value("account", Kind.ACCOUNT).orElse(""),
        in.yaml().word("database-tls", TLS).orElse(DatabaseTls.VERIFY),
        in.value("probe-table", TABLE));
  }

  /** Left out, it means all. Nothing listens on port 0. */
  private static List<Integer> ports(Binder in) {
    List<Integer> ports = in.values("ports", ConfigurationReader.PORT);
    return in.isBlank("ports", "(none)") ? List.of(0) : ports;
  }

  private static List<InetSocketAddress> servers(Binder in) {
    in.refuseEmpty("servers", "\"servers\" is empty", "write one such as 10.0.0.2");
    int port = in.value("port", ConfigurationReader.PORT).orElse(DNS_PORT);
    return in.requiredValues(
        "servers",
        (value, _) -> {
          try {
            return Optional.of(new InetSocketAddress(InetAddress.ofLiteral(value.text()), port));
          } catch (IllegalArgumentException e) {
            return in.isNo(value, "IP address", "write one such as 10.0.0.2");
          }
        });
  }

  static ValueForm<String> secret(String key) {
    return ValueForms.secret(
        key,
        "secret:(?:env|file|aws-secretsmanager)/\\S+",
        "write secret:env/NAME, secret:file/PATH or secret:aws-secretsmanager/ID");
  }
}
