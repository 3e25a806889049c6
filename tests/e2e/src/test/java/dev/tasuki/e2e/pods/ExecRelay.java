package dev.tasuki.e2e.pods;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.tasuki.sandbox.controlplane.ApiAccess;
import dev.tasuki.sandbox.controlplane.ApiServer;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Barriers;
import dev.tasuki.sandbox.fake.Moment;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.SocketFactory;

/** Passes plain HTTP and WebSockets on to an API server, and can hold a request or its answer. */
final class ExecRelay implements AutoCloseable {
  private static final Pattern LENGTH = Pattern.compile("(?im)^content-length: (\\d+)");

  private final ServerSocket listener = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
  private final Barriers<Exchange> barriers = new Barriers<>();
  private final Set<String> requests = ConcurrentHashMap.newKeySet();
  private final SocketFactory tls;
  private final int port;

  /**
   * A request, and the part of its answer that has arrived.
   *
   * @param sent the body, or the input of an exec
   */
  record Exchange(String line, String sent, String answer) {}

  ExecRelay(ApiAccess server) throws IOException {
    tls = ApiServer.trusting(server.certificateAuthority()).getSocketFactory();
    port = URI.create(server.url()).getPort();
    Thread.startVirtualThread(this::serve);
  }

  String url() {
    return "http://127.0.0.1:" + listener.getLocalPort();
  }

  Barrier hold(Predicate<Exchange> matcher, Moment moment) {
    return barriers.hold(matcher, moment);
  }

  /** All URLs and bodies, which is what an audit log can have. */
  String audited() {
    return String.join("\n", requests);
  }

  private void serve() {
    try {
      while (true) {
        Socket client = listener.accept();
        Thread.startVirtualThread(() -> passRequests(client));
      }
    } catch (IOException _) {
      // The listener was closed.
    }
  }

  private void passRequests(Socket client) {
    try (client;
        Socket server = tls.createSocket(InetAddress.getLoopbackAddress(), port)) {
      AtomicReference<Exchange> current = new AtomicReference<>(new Exchange("", "", ""));
      Thread.startVirtualThread(() -> passAnswers(server, client, current));
      DataInputStream in = new DataInputStream(new BufferedInputStream(client.getInputStream()));
      while (true) {
        ByteArrayOutputStream raw = new ByteArrayOutputStream();
        String line = current.get().line();
        current.set(
            line.contains("/exec?") ? new Exchange(line, frame(in, raw), "") : request(in, raw));
        if (!barriers.pass(current.get(), Moment.BEFORE_EFFECT)) {
          return;
        }
        raw.writeTo(server.getOutputStream());
      }
    } catch (IOException | InterruptedException _) {
      // One side has hung up, and so does the other.
    }
  }

  private void passAnswers(Socket server, Socket client, AtomicReference<Exchange> current) {
    try (client) {
      byte[] bytes = new byte[65_536];
      for (int count; (count = server.getInputStream().read(bytes)) > 0; ) {
        Exchange asked = current.get();
        if (!barriers.pass(
            new Exchange(asked.line(), asked.sent(), new String(bytes, 0, count, ISO_8859_1)),
            Moment.AFTER_EFFECT)) {
          return;
        }
        client.getOutputStream().write(bytes, 0, count);
      }
    } catch (IOException | InterruptedException _) {
      // One side has hung up, and so does the other.
    }
  }

  private Exchange request(DataInputStream in, ByteArrayOutputStream raw) throws IOException {
    int lastFour = 0;
    while (lastFour != 0x0d0a0d0a) {
      lastFour = (lastFour << 8) | Byte.toUnsignedInt(copy(in, 1, raw)[0]);
    }
    String head = raw.toString(ISO_8859_1);
    Matcher length = LENGTH.matcher(head);
    String body =
        new String(
            copy(in, length.find() ? Integer.parseInt(length.group(1)) : 0, raw), ISO_8859_1);
    String line = head.substring(0, head.indexOf('\r'));
    requests.add(line + body);
    return new Exchange(line, body, "");
  }

  /** Reads a client's frame (RFC 6455, section 5.2), and returns its payload. */
  private static String frame(DataInputStream in, ByteArrayOutputStream raw) throws IOException {
    int length = copy(in, 2, raw)[1] & 127;
    if (length >= 126) {
      length = new BigInteger(1, copy(in, length == 126 ? 2 : 8, raw)).intValueExact();
    }
    byte[] mask = copy(in, 4, raw);
    byte[] payload = copy(in, length, raw);
    for (int i = 0; i < length; i++) {
      payload[i] ^= mask[i % 4];
    }
    return new String(payload, ISO_8859_1);
  }

  private static byte[] copy(DataInputStream in, int count, ByteArrayOutputStream raw)
      throws IOException {
    byte[] bytes = new byte[count];
    in.readFully(bytes);
    raw.writeBytes(bytes);
    return bytes;
  }

  @Override
  public void close() throws IOException {
    barriers.releaseAll();
    listener.close();
  }
}
