package dev.tasuki.starter.library;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A checkout, which the real {@code git upload-pack} serves as {@code acme/runbooks}. */
final class GitServer implements AutoCloseable {
  static final String TOKEN = "only-reads";

  private final Path checkout;
  private final HttpServer http;
  private volatile boolean down;

  GitServer(Path checkout) throws IOException {
    this.checkout = Files.createDirectories(checkout);
    git("init", "-q", "-b", "main");
    git("config", "uploadpack.allowFilter", "true");
    http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    http.createContext("/acme/runbooks.git/", this::answer);
    http.start();
  }

  String url() {
    return "http://127.0.0.1:" + http.getAddress().getPort();
  }

  void setDown(boolean unavailable) {
    down = unavailable;
  }

  Path file(String path) throws IOException {
    Files.createDirectories(checkout.resolve(path).resolveSibling(""));
    return checkout.resolve(path);
  }

  /** Commits these files, and whatever else has changed in the checkout. */
  String commit(Map<String, String> files) throws IOException {
    for (Map.Entry<String, String> file : files.entrySet()) {
      Files.writeString(file(file.getKey()), file.getValue());
    }
    git("add", "-A");
    git("-c", "user.name=a", "-c", "user.email=a@example.com", "commit", "-qm", "Change");
    return new String(run(new byte[0], "rev-parse", "HEAD"), UTF_8).strip();
  }

  void git(String... arguments) throws IOException {
    var _ = run(new byte[0], arguments);
  }

  private byte[] run(byte[] input, String... arguments) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
            .directory(checkout.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().put("GIT_PROTOCOL", "version=2");
    builder.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
    Process git = builder.start();
    try (OutputStream in = git.getOutputStream()) {
      in.write(input);
    }
    byte[] output = git.getInputStream().readAllBytes();
    if (git.onExit().join().exitValue() != 0) {
      throw new IOException("git failed: " + List.of(arguments));
    }
    return output;
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String login =
          Base64.getEncoder().encodeToString(("x-access-token:" + TOKEN).getBytes(UTF_8));
      if (down
          || !("Basic " + login).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
        exchange.sendResponseHeaders(down ? 503 : 401, -1);
        return;
      }
      boolean advertises = exchange.getRequestMethod().equals("GET");
      byte[] answer =
          advertises
              ? run(new byte[0], "upload-pack", "--stateless-rpc", "--advertise-refs", ".")
              : run(
                  exchange.getRequestBody().readAllBytes(), "upload-pack", "--stateless-rpc", ".");
      exchange
          .getResponseHeaders()
          .add(
              "Content-Type",
              "application/x-git-upload-pack-" + (advertises ? "advertisement" : "result"));
      exchange.sendResponseHeaders(200, answer.length);
      exchange.getResponseBody().write(answer);
    }
  }

  @Override
  public void close() {
    http.stop(0);
  }
}
