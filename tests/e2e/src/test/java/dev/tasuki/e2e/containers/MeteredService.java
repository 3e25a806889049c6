package dev.tasuki.e2e.containers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLConnection;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * The application of {@link RealMetricsIT}. Its one class file runs in a container, calls {@code
 * NEXT_URL} for each request, and serves OpenTelemetry's histogram of them.
 *
 * <p>A request's query passes down the chain, and says what it costs each role: milliseconds of CPU
 * ({@code api-work=30}), of waiting ({@code stock-wait}) or of holding a lock ({@code api-lock}),
 * and KiB on the volume ({@code stock-write}). So a fault outlives the pods that suffer from it.
 * {@code /visit?visitors=4&...} on the management port has so many visitors send that query once a
 * second each.
 */
final class MeteredService {
  private static final String ROLE = System.getenv("ROLE");
  private static final String NEXT = System.getenv().getOrDefault("NEXT_URL", "");
  private static final int KEPT_KIB =
      Integer.parseInt(System.getenv().getOrDefault("SESSION_KIB", "0"));
  private static final String METRIC = "http_server_request_duration_seconds";
  private static final String LABELS =
      "namespace=\"%s\",pod=\"%s\",deployment=\"%s\""
          .formatted(System.getenv("SHOP"), System.getenv("HOSTNAME"), ROLE);
  private static final double[] BUCKETS = {
    0.005,
    0.01,
    0.025,
    0.05,
    0.075,
    0.1,
    0.25,
    0.5,
    0.75,
    1,
    2.5,
    5,
    7.5,
    10,
    Double.POSITIVE_INFINITY
  };
  private static final long SECOND = 1_000_000_000;
  private static final long MILLISECOND = 1_000_000;
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final Map<Integer, long[]> counts = new TreeMap<>();
  private final Semaphore lock = new Semaphore(1, true);
  private final Queue<ByteBuffer> sessions = new ConcurrentLinkedQueue<>();
  private final AtomicInteger round = new AtomicInteger();

  private MeteredService() {}

  static void main() throws IOException {
    MeteredService service = new MeteredService();
    listen(8080).createContext("/", service::serve);
    HttpServer management = listen(8081);
    management.createContext("/metrics", request -> answer(request, 200, service.metrics()));
    management.createContext("/visit", service::invite);
  }

  private static HttpServer listen(int port) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(port), 0);
    server.setExecutor(Executors.newCachedThreadPool());
    server.start();
    return server;
  }

  private void serve(HttpExchange request) throws IOException {
    long began = System.nanoTime();
    String query = request.getRequestURI().getQuery();
    int status = 200;
    try {
      spend(query);
      if (!NEXT.isEmpty()) {
        call(NEXT, query);
      }
    } catch (IOException e) {
      status = 502;
    }
    count(status, (double) (System.nanoTime() - began) / SECOND);
    answer(request, status, "served");
  }

  private void spend(String query) throws IOException {
    long end = THREADS.getCurrentThreadCpuTime() + number(query, ROLE + "-work") * MILLISECOND;
    while (THREADS.getCurrentThreadCpuTime() < end) {
      Thread.onSpinWait();
    }
    pauseUntil(System.nanoTime() + number(query, ROLE + "-wait") * MILLISECOND);
    lock.acquireUninterruptibly();
    pauseUntil(System.nanoTime() + number(query, ROLE + "-lock") * MILLISECOND);
    lock.release();
    if (KEPT_KIB > 0) {
      sessions.add(ByteBuffer.allocateDirect(KEPT_KIB * 1024));
    }
    int written = number(query, ROLE + "-write") * 1024;
    if (written > 0) {
      Files.write(
          Path.of("/data/journal"),
          new byte[written],
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    }
  }

  /** The visitors from before leave. */
  private void invite(HttpExchange request) throws IOException {
    String query = request.getRequestURI().getQuery();
    int visitors = number(query, "visitors");
    int mine = round.incrementAndGet();
    for (int i = 0; i < visitors; i++) {
      long first = System.nanoTime() + i * SECOND / visitors;
      Thread.ofPlatform().start(() -> visit(query, mine, first));
    }
    answer(request, 200, "invited");
  }

  private void visit(String query, int mine, long first) {
    for (long next = first;
        round.get() == mine;
        next += SECOND * (1 + (System.nanoTime() - next) / SECOND)) {
      pauseUntil(next);
      try {
        call("http://127.0.0.1:8080", query);
      } catch (IOException e) {
        System.out.println("a visitor has left without an order");
      }
    }
  }

  private synchronized void count(int status, double seconds) {
    long[] buckets = counts.computeIfAbsent(status, _ -> new long[BUCKETS.length]);
    for (int i = 0; i < BUCKETS.length; i++) {
      buckets[i] += seconds <= BUCKETS[i] ? 1 : 0;
    }
  }

  private synchronized String metrics() {
    StringBuilder text = new StringBuilder();
    counts.forEach((status, buckets) -> {
      String labels = LABELS + ",http_response_status_code=\"" + status + "\"";
      for (int i = 0; i < BUCKETS.length; i++) {
        String bound = Double.toString(BUCKETS[i]).replace("Infinity", "+Inf");
        text.append(METRIC + "_bucket{" + labels + ",le=\"" + bound + "\"} " + buckets[i] + "\n");
      }
      text.append(METRIC + "_count{" + labels + "} " + buckets[BUCKETS.length - 1] + "\n");
    });
    return text.toString();
  }

  private static void call(String url, String query) throws IOException {
    URLConnection connection = URI.create(url + "/orders?" + query).toURL().openConnection();
    connection.setConnectTimeout(2_000);
    connection.setReadTimeout(20_000);
    try (InputStream answer = connection.getInputStream()) {
      answer.transferTo(OutputStream.nullOutputStream());
    }
  }

  private static void answer(HttpExchange request, int status, String text) throws IOException {
    try (request) {
      request.sendResponseHeaders(status, 0);
      request.getResponseBody().write(text.getBytes(UTF_8));
    }
  }

  private static int number(String query, String name) {
    return Stream.of(query.split("&"))
        .filter(pair -> pair.startsWith(name + "="))
        .mapToInt(pair -> Integer.parseInt(pair.substring(name.length() + 1)))
        .sum();
  }

  private static void pauseUntil(long end) {
    while (System.nanoTime() < end) {
      LockSupport.parkNanos(end - System.nanoTime());
    }
  }
}
