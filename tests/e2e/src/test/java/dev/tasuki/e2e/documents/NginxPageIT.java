package dev.tasuki.e2e.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.e2e.ServerCertificate;
import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Http;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The proxy of {@code docs/operate/slack.md}, in a real nginx that serves another site too. */
final class NginxPageIT {
  private static final String BODY = "payload=%7B%22text%22%3A%22%E6%89%BF%E8%AA%8D+a%2Fb%22%7D";

  private final int port = Ports.free();
  private final int otherSite = Ports.free();
  private final List<String> passedOn = new CopyOnWriteArrayList<>();

  @TempDir Path folder;

  @Test
  void slacksRequestsArriveUnchangedAndNothingElseOfTheStarterIsPublic() throws Exception {
    try (HttpClient slack = ServerCertificate.in(folder).client();
        LoopbackHttp starter = LoopbackHttp.start(0, this::receive);
        ChildProcess nginx = nginx(starter.url())) {
      nginx.awaitReady(Duration.ofMinutes(1), () -> Http.ok("http://127.0.0.1:" + otherSite));

      assertThat(List.of("/slack/commands", "/slack/interactivity"))
          .allMatch(path -> post(slack, path) == 200);
      assertThat(List.of("/", "/api/v1/runs", "/alerts/main", "/slackers"))
          .allMatch(path -> post(slack, path) >= 400);
    }
    assertThat(passedOn)
        .containsExactly(
            "/slack/commands v0=abc 1795348740 " + BODY,
            "/slack/interactivity v0=abc 1795348740 " + BODY);
  }

  private Optional<LoopbackHttp.Response> receive(LoopbackHttp.Request request) {
    passedOn.add(
        String.join(
            " ",
            request.rawPath(),
            request.header("x-slack-signature"),
            request.header("x-slack-request-timestamp"),
            request.body().text()));
    return Optional.of(LoopbackHttp.Response.text(200, "ok"));
  }

  private int post(HttpClient client, String path) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + path))
            .header("X-Slack-Signature", "v0=abc")
            .header("X-Slack-Request-Timestamp", "1795348740")
            .POST(HttpRequest.BodyPublishers.ofString(BODY))
            .build();
    return client.sendAsync(request, HttpResponse.BodyHandlers.discarding()).join().statusCode();
  }

  private ChildProcess nginx(String starter) throws IOException {
    String shown =
        ShownConfiguration.NGINX
            .text()
            .replace("listen 443", "listen 127.0.0.1:" + port)
            .replace("/etc/nginx/tasuki", folder.resolve("tls").toString())
            .replace("http://127.0.0.1:8080", starter);
    Path file =
        Files.writeString(
            folder.resolve("nginx.conf"),
            """
            daemon off; master_process off; pid pid; error_log stderr;
            events {}
            http {
              access_log off;
              client_body_temp_path tmp; proxy_temp_path tmp;
              fastcgi_temp_path tmp; uwsgi_temp_path tmp; scgi_temp_path tmp;
              server { listen 127.0.0.1:%d; return 200; }
              %s
            }
            """
                .formatted(otherSite, shown));
    String program = OtherPrograms.fetch(TestTools::fetchNginx).toString();
    return ChildProcess.start(
        new ChildProcess.Launch(
            "nginx",
            List.of(program, "-e", "stderr", "-p", folder.toString(), "-c", file.toString()),
            new TreeMap<>(),
            folder.resolve("log")));
  }
}
