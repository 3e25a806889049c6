package dev.tasuki.activities.kubernetes.container;

import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.http.WebSocketHandshakeException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs a command over the {@code pods/exec} WebSocket, and collects its bounded output and exit
 * status. The client's own {@code exec} reads the pod first, which would require read access for
 * the change identity and add a delay after the fence.
 */
public final class ExecSocket implements WebSocket.Listener {
  /** Of each stream. */
  static final int MOST_BYTES = 64 * 1024;

  private static final String PROTOCOL = "v4.channel.k8s.io";
  private static final byte INPUT = 0;
  private static final int OUTPUT = 1;
  private static final int ERRORS = 2;
  private static final int STATUS = 3;
  private static final int NORMAL_CLOSURE = 1000;
  private static final int GOING_AWAY = 1001;

  /**
   * The error of runc and crun for a missing program. containerd and CRI-O pass it on, with or
   * without an exit code.
   */
  private static final Pattern NOT_FOUND =
      Pattern.compile(
          "exec failed.*(executable file .*not found|no such file or directory)",
          Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

  private final boolean takesInput;
  private final Stream output;
  private final Stream errors;
  private final Stream status = new Stream(MOST_BYTES);
  private final CompletableFuture<Ended> ended = new CompletableFuture<>();

  ExecSocket() {
    this(false, MOST_BYTES);
  }

  private ExecSocket(boolean takesInput, int mostBytes) {
    this.takesInput = takesInput;
    this.output = new Stream(mostBytes);
    this.errors = new Stream(mostBytes);
  }

  /** For a command that reads what {@link #write} sends. This protocol cannot close its input. */
  public static ExecSocket withInput(int mostBytes) {
    return new ExecSocket(true, mostBytes);
  }

  /** What was written to a stream; touched by the socket's thread until the end. */
  private static final class Stream {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final int most;
    private boolean cut;

    Stream(int most) {
      this.most = most;
    }

    void add(ByteBuffer more) {
      int fits = Math.min(more.remaining(), most - bytes.size());
      cut |= fits < more.remaining();
      byte[] some = new byte[fits];
      more.get(some);
      bytes.writeBytes(some);
    }

    Printed text() {
      return new Printed(bytes.toString(StandardCharsets.UTF_8), cut);
    }
  }

  /** Bounded text, and whether there was more. */
  public record Printed(String text, boolean cut) {}

  /**
   * How it ended.
   *
   * @param known false where the connection ended before the command's end was told
   * @param exitCode -1 if there is none
   * @param reason empty if it succeeded
   */
  public record Ended(boolean known, long exitCode, String reason, Printed output, Printed errors) {
    /** Whether the container's runtime says that it found no such program; nothing ran then. */
    public boolean neverBegan() {
      return known && exitCode != 0 && NOT_FOUND.matcher(reason).find();
    }
  }

  /**
   * Asks for the command to be run.
   *
   * @return once the server has agreed; fails with a {@code WebSocketHandshakeException} where it
   *     answered otherwise
   */
  public CompletableFuture<WebSocket> open(
      KubernetesClient client, String namespace, String pod, String container, List<String> argv) {
    String query =
        argv.stream().map(one -> "command=" + encoded(one)).collect(Collectors.joining("&"));
    // The server's URL ends with a slash, and may have a path, as it does behind Rancher.
    URI uri =
        URI.create(client.getConfiguration().getMasterUrl())
            .resolve(
                "api/v1/namespaces/%s/pods/%s/exec?container=%s&stdout=true&stderr=true&%s"
                    .formatted(
                        namespace, pod, container, (takesInput ? "stdin=true&" : "") + query));
    return client
        .getHttpClient()
        .newWebSocketBuilder()
        .uri(WebSocket.toWebSocketUri(uri))
        .subprotocol(PROTOCOL)
        .buildAsync(this);
  }

  /** The connection, once the server has agreed to it; its refusal in the client's own words. */
  public static WebSocket agreed(CompletableFuture<WebSocket> asked, Duration most) {
    try {
      return asked.get(most.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RunbookException(RunbookError.OUTCOME_UNKNOWN, Text.of("command.stopped"));
    } catch (TimeoutException e) {
      var _ = asked.thenAccept(ExecSocket::leave);
      throw new RunbookException(
          RunbookError.OUTCOME_UNKNOWN, Text.of("command.unanswered", most.toSeconds()));
    } catch (ExecutionException e) {
      for (Throwable cause = e; cause != null; cause = cause.getCause()) {
        if (cause instanceof WebSocketHandshakeException refused) {
          throw new KubernetesClientException(
              Text.of("exec.not-connected").english(), refused.getResponse().code(), null);
        }
      }
      throw KubernetesClientException.launderThrowable(e);
    }
  }

  /** Sends all of the command's input as one message, since the client queues no second one. */
  public void write(WebSocket socket, byte[] input) {
    if (!socket.send(ByteBuffer.allocate(input.length + 1).put(INPUT).put(input).flip())) {
      onError(socket, new IOException("the connection is closed"));
    }
  }

  /** Closes the connection, which does not end the command. */
  public static void leave(WebSocket socket) {
    socket.sendClose(GOING_AWAY, "");
  }

  /** Completes when the command, or the connection, has ended. */
  public CompletableFuture<Ended> ended() {
    return ended;
  }

  @Override
  public void onMessage(WebSocket socket, ByteBuffer message) {
    if (message.hasRemaining()) {
      switch (message.get()) {
        case OUTPUT -> output.add(message);
        case ERRORS -> errors.add(message);
        case STATUS -> status.add(message);
        default -> {
          // A channel that nobody asked for.
        }
      }
    }
    socket.request();
  }

  @Override
  public void onMessage(WebSocket socket, String text) {
    // The protocol has no texts.
    socket.request();
  }

  @Override
  public void onClose(WebSocket socket, int code, String reason) {
    socket.sendClose(NORMAL_CLOSURE, "");
    end(reason);
  }

  @Override
  public void onError(WebSocket socket, Throwable error) {
    end(String.valueOf(error.getMessage()));
  }

  private void end(String why) {
    ended.complete(read(why));
  }

  private Ended read(String why) {
    String told = status.text().text();
    if (told.isEmpty()) {
      return new Ended(false, -1, why, output.text(), errors.text());
    }
    Object answer;
    try {
      answer = Json.read(told, Map.class);
    } catch (IllegalArgumentException e) {
      return new Ended(false, -1, "an answer that is no JSON", output.text(), errors.text());
    }
    if (Tree.text(answer, "status").equals("Success")) {
      return new Ended(true, 0, "", output.text(), errors.text());
    }
    long code =
        Tree.maps(answer, "details", "causes").stream()
            .filter(cause -> Tree.text(cause, "reason").equals("ExitCode"))
            .map(cause -> Tree.text(cause, "message"))
            .filter(text -> text.matches("-?\\d{1,9}"))
            .map(Long::parseLong)
            .findFirst()
            .orElse(-1L);
    return new Ended(true, code, Tree.text(answer, "message"), output.text(), errors.text());
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
