package dev.tasuki.activities.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.dispatch.HandlersOfYaml;
import dev.tasuki.catalogue.probe.SqlProbe;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Microsoft's driver on a fake: what it is made to send, and what is made of its answers. */
class SqlServerProbeTest {
  private static final String ROLLBACK = "IF @@TRANCOUNT > 0 ROLLBACK TRAN";

  private static SqlProbe.Output probe(FakeSqlServer server, String tls) {
    String allow =
        "probes: { allow: [{ hosts: [127.0.0.1], secrets: [secret:env/LOGIN], probe-table: tried, database-tls: %s }] }"
            .formatted(tls);
    return HandlersOfYaml.of(HandlersOfYaml.LOOPBACK + allow)
        .act(
            SqlProbe.CONTRACT,
            Map.of(
                "engine", "sqlserver",
                "host", "127.0.0.1",
                "port", server.port(),
                "database", "shop",
                "credentials", "secret:env/LOGIN",
                "query", "select a from orders",
                "write", true,
                "timeout", "15s"));
  }

  @Test
  void rowsAreBoundedAndQueryAndWriteAreEachRolledBack() throws IOException {
    try (FakeSqlServer server = new FakeSqlServer(HandlersOfYaml.SECRET)) {
      SqlProbe.Output seen = probe(server, "none");

      assertThat(seen).extracting("error", "writable", "truncated").containsExactly("", true, true);
      assertThat(seen.rows()).hasSize(20).containsOnly(Map.of("a", "障害"));
      assertThat(server.received)
          .containsSubsequence(
              "probe@shop",
              "set implicit_transactions on",
              "(select a from orders)",
              ROLLBACK,
              "insert",
              "select",
              ROLLBACK)
          .anyMatch(sql -> sql.startsWith("set lock_timeout "))
          .noneMatch(sql -> sql.matches("(?is).*commit.*"));
    }
  }

  @Test
  void aWrongPasswordIsAnAnswer() throws IOException {
    try (FakeSqlServer server = new FakeSqlServer("another")) {
      assertThat(probe(server, "none").error()).contains("Login failed");
      assertThat(server.received).containsExactly("probe@shop");
    }
  }

  @Test
  void aServerWithoutTlsGetsNoLoginUnlessTheConfigurationAllowsIt() throws IOException {
    try (FakeSqlServer server = new FakeSqlServer(HandlersOfYaml.SECRET)) {
      assertThat(probe(server, "verify").error()).contains("encryption");
      assertThat(probe(server, "encrypt").error()).contains("encryption");
      assertThat(server.received).isEmpty();
    }
  }
}
