package dev.tasuki.e2e;

import dev.tasuki.e2e.outbound.CompanyProxy;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.slack.FakeSlack;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rewrites a sandbox's tasuki.yml, so that each kind of client has a server behind the proxy. */
final class SandboxBehindProxy implements AutoCloseable {
  static final List<String> SERVERS =
      List.of(
          "aws",
          "callback",
          "cluster",
          "issuer",
          "model",
          "pager",
          "slack",
          "slack-socket",
          "sns",
          "systems",
          "temporal");
  static final String TOPIC = "arn:aws:sns:ap-northeast-1:123456789012:alarms";
  static final String CLIENT_TOKEN = "token-of-the-client-ci";

  /** Method and path of what SNS, the call-back and the model were sent. */
  final List<String> asked = new CopyOnWriteArrayList<>();

  final FakeIssuer issuer = new FakeIssuer();
  final String yaml;

  private final LoopbackHttp others;

  SandboxBehindProxy(Sandbox sandbox, CompanyProxy proxy, Path folder) throws IOException {
    String certificate = Files.readString(proxy.authority());
    others =
        LoopbackHttp.start(
            0,
            request -> {
              asked.add(request.method() + " " + request.path());
              return Optional.of(
                  LoopbackHttp.Response.text(
                      200, request.path().endsWith(".pem") ? certificate : ""));
            });
    FakeSlack slack = sandbox.slack().fake();
    slack
        .socket()
        .reachedAt(proxy.https("slack-socket", slack.socket().localUrl()).replace("https", "wss"));
    String cluster = "http://127.0.0.1:" + sandbox.ports().kubernetes();
    Path kubeconfig = sandbox.folder().resolve("secrets/kubeconfig");
    String token = "file:" + sandbox.folder().resolve("secrets/systems-token");
    String pager = proxy.https("pager", sandbox.systems().url()) + "/pager";
    String original = Files.readString(sandbox.configuration());
    Matcher group = Pattern.compile("(?m)^(    \"@[-\\w]+\"): (\\[.*])$").matcher(original);
    yaml =
        group
                .replaceFirst("$1: { members: $2, pager: \"" + token + "\" }")
                .replace(
                    sandbox.temporalAddress(), proxy.plain("temporal", sandbox.ports().temporal()))
                .replace(
                    kubeconfig.toString(),
                    secret(
                            folder,
                            Files.readString(kubeconfig)
                                .replace(cluster, proxy.https("cluster", cluster)))
                        .toString())
                .replace(sandbox.aws().url(), proxy.https("aws", sandbox.aws().url()))
                .replace(sandbox.systems().url(), proxy.https("systems", sandbox.systems().url()))
                .replace(slack.api(), proxy.https("slack", slack.api()) + "/api/")
                .replace(
                    "\nslack:\n",
                    "\nslack:\n  app-token: file:" + secret(folder, slack.appToken()) + "\n")
                .replace(
                    "\nalerts:\n",
                    "\nalerts:\n  topic: { source: sns, topics: [\"%s\"], endpoint: \"%s\", targets: [prod-a] }\n"
                        .formatted(TOPIC, proxy.https("sns", others.url())))
            + """
            pager: { api: "%s" }
            incidents: { summary-model: { api: "%s", name: any } }
            api:
              issuers:
                company: { url: "%s", keys: "%s/keys", audience: tasuki, subjects: { hanako: u-1 } }
              clients:
                ci:
                  tokens: [{ hash: "%s", expires: %s }]
                  runbooks: [node-replace]
                  targets: [prod-a]
                  modes: [dry-run]
                  callback: { url: "%s/hook", secrets: ["file:%s"] }
            """
                .formatted(
                    pager,
                    proxy.https("model", others.url()),
                    issuer.url(),
                    proxy.https("issuer", issuer.url()),
                    Json.digestOfText(CLIENT_TOKEN),
                    LocalDate.now(ZoneOffset.UTC).plusDays(2),
                    proxy.https("callback", others.url()),
                    secret(folder, "whsec_" + "A".repeat(32)));
  }

  private static Path secret(Path folder, String text) throws IOException {
    return Files.writeString(Files.createTempFile(folder, "secret", ""), text);
  }

  @Override
  public void close() {
    others.close();
    issuer.close();
  }
}
