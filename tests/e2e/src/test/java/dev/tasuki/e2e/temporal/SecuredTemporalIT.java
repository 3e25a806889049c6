package dev.tasuki.e2e.temporal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.Cli;
import dev.tasuki.e2e.Recovery;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.MarkdownPage;
import dev.tasuki.testing.OnlyInLongSuite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Object;

/** From an alert to an approved change, on a real server that requires mTLS or a token. */
@OnlyInLongSuite
@Tag(LongSuite.TEMPORAL)
final class SecuredTemporalIT {
  private static final String TLS =
      "certificate-authority: HERE/ca.crt, server-name: temporal.example.com";

  private final Issued first = Issued.authority("first-ca");
  private final Issued second = Issued.authority("second-ca");
  @TempDir Path folder;
  private SecuredServer server;
  private Sandbox sandbox;

  @BeforeEach
  void prepare() throws IOException {
    server = new SecuredServer(folder.resolve("server"));
    sandbox =
        Sandbox.prepare(SandboxOptions.quiet(MarkdownPage.CHECKOUT, folder.resolve("sandbox")));
    sandbox.killTemporal();
    first.writeCertificate(folder.resolve("ca.crt"));
  }

  @AfterEach
  void end() {
    server.close();
    sandbox.close();
  }

  @Test
  void withMtlsAllCertificatesAreReplacedWhileARunWaits() throws IOException {
    server.start(first, Optional.empty());
    connect("tls: { " + TLS + ", certificate: HERE/tls.crt, key: \"file:HERE/tls.key\" }");
    assertEachMistakeIsOneLine();
    use(first.issue("tasuki"));
    assertThat(tasuki("setup").text()).contains("added TasukiTags");
    ProgramOutput printed =
        server.type(tasuki("setup", "--print").text().lines().toList().getLast());
    assertThat(printed.code()).as(printed.text()).isZero();
    sandbox.startApplications();
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String run = recovery.alert();
    var _ = recovery.awaitApprovalRequest(run);

    server.start(second, Optional.empty());
    second.writeCertificate(folder.resolve("ca.crt"));
    use(second.issue("tasuki", "RSA", Duration.ofDays(1)));

    recovery.approve(run);
    recovery.assertReplacedOnce(recovery.awaitEnd(run));
  }

  private void assertEachMistakeIsOneLine() throws IOException {
    use(first.issue("tasuki", "EC", Duration.ofDays(-1)));
    assertRefused("tls.crt\" expired at");
    use(second.issue("tasuki"));
    assertRefused("refuses TLS with the client certificate");
    first.issue("tasuki").writeCertificate(folder.resolve("tls.crt"));
    assertRefused("tls.key\" does not belong to the client certificate");
    use(first.issue("tasuki"));
    second.writeCertificate(folder.resolve("ca.crt"));
    assertRefused("is not signed by a certificate authority in");
    first.writeCertificate(folder.resolve("ca.crt"));
  }

  @Test
  void withATokenAndNoSharedDiskARunCostsWhatTheManualSays() throws Exception {
    try (TokenIssuer issuer = new TokenIssuer();
        TokenIssuer stranger = new TokenIssuer();
        S3Client s3 = PayloadBucketIT.client("http://127.0.0.1:" + sandbox.ports().moto())) {
      server.start(first, issuer.keysUrl());
      connect("tls: { " + TLS + " }, api-key: \"file:HERE/token\"");
      Path token = Issued.replace(folder.resolve("token"), stranger.token("admin"));
      assertRefused("does not accept the API key \"file:" + token);

      Issued.replace(token, issuer.token("write"));
      Cli.Said denied = tasuki("setup");
      assertThat(denied.text()).contains("Temporal does not allow it to you");
      Issued.replace(token, issuer.token("admin"));
      ProgramOutput added = server.type(denied.text().lines().toList().getLast());
      assertThat(added.code()).as(added.text()).isZero();
      Issued.replace(token, issuer.token("write"));
      moveToBucket(s3);
      sandbox.startApplications();
      assertThat(tasuki("doctor", "--only", "starter").text())
          .contains(
              "has the search attribute of runs",
              "\"s3://payloads/payloads\" can be read and written");

      SortedMap<String, Long> started = BilledActions.afterTheStart(server);
      Await.pause(Duration.ofSeconds(70));
      assertThat(BilledActions.since(started, server)).as("while idle").isEmpty();

      Recovery recovery = Recovery.ofSomeNode(sandbox);
      String run = recovery.alert();
      var _ = recovery.awaitApprovalRequest(run);
      Issued.replace(token, issuer.token("admin"));
      recovery.approve(run);
      recovery.assertReplacedOnce(recovery.awaitEnd(run));

      SortedMap<String, Long> billed = BilledActions.since(started, server);
      System.out.println("Actions at the start: " + started + "; of a run: " + billed);
      // This test polls the run, which no user does.
      billed.remove("queries");
      assertThat(billed.values().stream().mapToLong(count -> count).sum())
          .as("%s", billed)
          .isBetween(30L, 300L);
      assertThat(s3.listObjectsV2(list -> list.bucket("payloads")).contents())
          .extracting(S3Object::key)
          .anyMatch(key -> key.startsWith("payloads/switches/"))
          .anyMatch(key -> key.startsWith("payloads/processes/"))
          .anyMatch(key -> key.startsWith("payloads/alerts/"));
    }
  }

  private void moveToBucket(S3Client s3) throws Exception {
    s3.createBucket(bucket -> bucket.bucket("payloads"));
    Path old = folder.resolve("old-store");
    var _ = new PayloadFolder(old).put(new byte[1]);
    String bucket =
        ("s3: { bucket: payloads, region: us-east-1, endpoint: \"http://127.0.0.1:%d\","
                + " access-key-id: \"file:%2$s\", secret-access-key: \"file:%2$s\" }")
            .formatted(sandbox.ports().moto(), Issued.replace(folder.resolve("aws"), "test"));
    section("evidence", "folder: " + old + ", " + bucket);
    Cli.Said copied = tasuki("setup");
    assertThat(copied.text()).contains("files copied: 1;", "you can now remove evidence.folder");
    assertThat(copied.code()).as(copied.text()).isZero();
    section("evidence", bucket);
  }

  private void assertRefused(String why) {
    Cli.Said said = tasuki("setup");
    assertThat(said.code()).as(said.text()).isEqualTo(1);
    assertThat(said.text()).doesNotContain("Exception");
    assertThat(said.text().lines().filter(line -> line.startsWith("Temporal: ")))
        .singleElement()
        .asString()
        .contains(why);
  }

  private void connect(String keys) throws IOException {
    section(
        "temporal",
        "address: \"%s\", namespace: %s, %s"
            .formatted(
                server.address(),
                SecuredServer.NAMESPACE,
                keys.replace("HERE", folder.toString())));
  }

  private void section(String name, String keys) throws IOException {
    sandbox.configure(
        text -> text.replaceFirst("(?m)^" + name + ":.*$", name + ": { " + keys + " }"));
    assertThat(Files.readString(sandbox.configuration())).contains(keys);
  }

  private void use(Issued own) throws IOException {
    own.writeCertificate(folder.resolve("tls.crt"));
    own.writeKey(folder.resolve("tls.key"));
  }

  private Cli.Said tasuki(String... words) {
    List<String> all = new ArrayList<>(List.of(words));
    all.addAll(List.of("--config", sandbox.configuration().toString()));
    return Cli.run(all);
  }
}
