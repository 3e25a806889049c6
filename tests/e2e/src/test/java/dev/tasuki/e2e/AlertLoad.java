package dev.tasuki.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Many posts to a sandbox's starter, and how long they took. */
record AlertLoad(Sandbox sandbox) {
  private static final int SENDERS = 50;

  /** Posts once; {@code headers} are names and values in turn. */
  StarterApi.Answer post(String integration, byte[] body, String... headers) {
    try {
      var call =
          (HttpURLConnection)
              URI.create(sandbox.starterUrl() + "/alerts/" + integration).toURL().openConnection();
      call.setRequestProperty("Authorization", "Bearer " + sandbox.alertToken());
      call.setRequestProperty("Content-Type", "application/json");
      for (int i = 0; i < headers.length; i += 2) {
        call.setRequestProperty(headers[i], headers[i + 1]);
      }
      call.setReadTimeout(60_000);
      call.setDoOutput(true);
      call.getOutputStream().write(body);
      int status = call.getResponseCode();
      try (InputStream answer = status < 400 ? call.getInputStream() : call.getErrorStream()) {
        return new StarterApi.Answer(status, new String(answer.readAllBytes(), UTF_8), "");
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Sends again after 503, as senders do. */
  StarterApi.Answer insist(String integration, String body) {
    AtomicReference<StarterApi.Answer> last = new AtomicReference<>();
    var _ =
        Await.until(
            Duration.ofMinutes(5),
            () -> {
              last.set(post(integration, body.getBytes(UTF_8)));
              return Objects.requireNonNull(last.get()).status() != 503;
            });
    return Objects.requireNonNull(last.get());
  }

  /** Each of 50 senders sends its next post when it has an answer. Prints the figures. */
  static <T> List<T> send(String what, int posts, IntFunction<T> post) {
    long[] nanos = new long[posts];
    long began = System.nanoTime();
    try (ExecutorService senders = Executors.newFixedThreadPool(SENDERS)) {
      List<CompletableFuture<T>> sent =
          IntStream.range(0, posts)
              .mapToObj(i ->
                  CompletableFuture.supplyAsync(
                      () -> {
                        long before = System.nanoTime();
                        T answer = post.apply(i);
                        nanos[i] = System.nanoTime() - before;
                        return answer;
                      },
                      senders))
              .toList();
      List<T> answers = sent.stream().map(CompletableFuture::join).toList();
      double seconds = (System.nanoTime() - began) / 1e9;
      Arrays.sort(nanos);
      System.out.printf(
          "alert load, %s: %d posts in %.1f s, %.0f a second; p50 %.0f ms, p99 %.0f ms, longest %.0f ms%n",
          what,
          posts,
          seconds,
          posts / seconds,
          nanos[posts / 2] / 1e6,
          nanos[posts * 99 / 100] / 1e6,
          nanos[posts - 1] / 1e6);
      return answers;
    }
  }

  /** What the starter's heap holds after a full collection. Prints it. */
  long liveBytes() throws IOException {
    ChildProcess starter = sandbox.processes().getLast();
    Process histogram =
        new ProcessBuilder(
                System.getProperty("java.home") + "/bin/jcmd",
                Long.toString(starter.pid()),
                "GC.class_histogram")
            .start();
    String text = new String(histogram.getInputStream().readAllBytes(), UTF_8).strip();
    // The serial collector leaves some megabytes of dead objects in place, as fillers.
    long bytes =
        text.lines()
            .filter(line -> line.matches(" *\\d+: .*") && !line.contains("jdk.internal.vm.Filler"))
            .mapToLong(line -> Long.parseLong(line.strip().split(" +", -1)[2]))
            .sum();
    assertThat(bytes).as(text).isPositive();
    System.out.printf(
        "alert load, starter: %.1f MB live, %.0f MB resident%n",
        bytes / 1e6, starter.residentBytes() / 1e6);
    return bytes;
  }
}
