package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.activities.outbound.AddressGuard;
import dev.tasuki.activities.probe.ProbeHosts;
import dev.tasuki.activities.probe.ProbeSecrets;
import dev.tasuki.activities.probe.SqlProbeHandler;
import dev.tasuki.catalogue.probe.SqlProbe;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.systems.ProbeSettings;
import dev.tasuki.configuration.systems.ProbeSettings.AllowedHosts;
import dev.tasuki.configuration.systems.ProbeSettings.DatabaseTls;
import dev.tasuki.runs.start.Target;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The handler of {@code sql.probe} on a database of this machine, with what a test may vary. */
final class ProbedDatabase {
  static final Duration AMPLE = Duration.ofSeconds(15);

  private final String engine;
  private final int port;
  private final Path certificate;
  private final String password;

  String host = "127.0.0.1";
  String database;
  String login;
  DatabaseTls tls = DatabaseTls.VERIFY;
  boolean trusted = true;
  Duration timeout = AMPLE;
  boolean write;

  /** Its user is {@code probe}. */
  ProbedDatabase(String engine, int port, Path certificate, String database, String password) {
    this.engine = engine;
    this.port = port;
    this.certificate = certificate;
    this.password = password;
    this.database = database;
    this.login = "probe:" + password;
  }

  SqlProbe.Output ask(String query) {
    AllowedHosts allowed =
        new AllowedHosts(
            List.of(host),
            List.of(port),
            Optional.of(certificate).filter(_ -> trusted),
            List.of("secret:env/DB"),
            "",
            tls,
            Optional.of("tasuki_probe"));
    SqlProbe.Output output =
        new SqlProbeHandler(
                new ProbeHosts(
                    new ProbeSettings(List.of(allowed), new TreeMap<>()),
                    new AddressGuard(true, _ -> List.of(InetAddress.getLoopbackAddress()))),
                new ProbeSecrets(Secrets.of(Map.of("DB", login)), SdkCalls.NONE))
            .read(
                new SqlProbe.Input(
                    engine, host, port, database, "secret:env/DB", query, write, timeout),
                ReadingAttempt.on(Target.none()));
    assertThat(output.toString()).doesNotContain(password);
    return output;
  }
}
