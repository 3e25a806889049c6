package dev.tasuki.configuration.systems;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.CrossReferences;
import dev.tasuki.configuration.binding.ValueForms;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A database that tasuki.yml declares, whose sessions Tasuki may read.
 *
 * @param cluster whose pods use it. Its policy and freezes cover the end of a session
 * @param namespaces of those pods
 * @param changeLogin without it, no session can be ended
 */
public record DeclaredDatabase(
    String name,
    String engine,
    String host,
    int port,
    String database,
    String cluster,
    List<String> namespaces,
    String login,
    Optional<String> changeLogin,
    Optional<Path> certificateAuthority,
    ProbeSettings.DatabaseTls tls) {
  private static final int POSTGRES_PORT = 5432;
  private static final int MYSQL_PORT = 3306;

  public DeclaredDatabase {
    namespaces = List.copyOf(namespaces);
  }

  public static DeclaredDatabase read(String name, Binder in) {
    String engine = in.required("engine", ValueForms.like("postgres|mysql", "postgres")).orElse("");
    return new DeclaredDatabase(
        name,
        engine,
        in.required(
                "host", ValueForms.like("[A-Za-z0-9][-A-Za-z0-9.]{0,252}", "orders.db.example.com"))
            .orElse(""),
        in.value("port", ValueForms.PORT)
            .orElse(engine.equals("mysql") ? MYSQL_PORT : POSTGRES_PORT),
        in.required("database", ValueForms.like("\\w[-\\w]{0,62}", "shop")).orElse(""),
        in.required("cluster", ValueForms.declared(CrossReferences.Kind.CLUSTER)).orElse(""),
        in.requiredValues("namespaces", ValueForms.like("[a-z0-9][-a-z0-9]{0,62}", "shop")),
        in.required("login", ProbesReader.secret("login")).orElse(""),
        in.value("change-login", ProbesReader.secret("change-login")),
        in.value("certificate-authority", ValueForms::path),
        in.yaml().word("tls", ProbesReader.TLS).orElse(ProbeSettings.DatabaseTls.VERIFY));
  }

  /** What an entry of {@code probes.allow} would say of it. */
  public ProbeSettings.AllowedHosts access() {
    return new ProbeSettings.AllowedHosts(
        List.of(host),
        List.of(port),
        certificateAuthority,
        Stream.concat(Stream.of(login), changeLogin.stream()).toList(),
        "",
        tls,
        Optional.empty());
  }
}
