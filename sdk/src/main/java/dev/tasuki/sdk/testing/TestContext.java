package dev.tasuki.sdk.testing;

import dev.tasuki.sdk.Context;
import dev.tasuki.sdk.Json;
import dev.tasuki.sdk.Preview;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Context} for tests. Point its settings at a fake of your service.
 *
 * <pre>{@code
 * TestContext context = new TestContext().withSetting("url", fake.url()).withSecret("token", "t");
 * assertTrue(new GetFlag().read(new GetFlag.Input("checkout"), context).on());
 * }</pre>
 *
 * <p>Each {@code with} method changes this context and returns it. The context reads no credentials
 * from your machine, and {@link #sleep} returns at once.
 */
public final class TestContext implements Context {
  private final Map<String, String> settings = new TreeMap<>();
  private final Map<String, String> secrets = new TreeMap<>();
  private final List<String> progress = new CopyOnWriteArrayList<>();
  private Optional<String> target = Optional.empty();
  private Optional<HttpClient> http = Optional.empty();
  private Optional<URI> cluster = Optional.empty();
  private Optional<Aws> aws = Optional.empty();
  private Optional<Json> before = Optional.empty();
  private String token = "test-token";
  private volatile boolean unchanged;
  private volatile @Nullable Interrupter interrupter;

  /** Creates a context without settings, secrets or a target. */
  public TestContext() {}

  /** Adds a setting. */
  public TestContext withSetting(String name, String value) {
    settings.put(name, value);
    return this;
  }

  /** Adds a secret, which an input can also refer to as {@code secret:PLUGIN/name}. */
  public TestContext withSecret(String name, String value) {
    secrets.put(name, value);
    return this;
  }

  /** Sets the name of the target. */
  public TestContext withTarget(String name) {
    target = Optional.of(name);
    return this;
  }

  /** Sends requests with this client, for example one that trusts your fake's certificate. */
  public synchronized TestContext withHttp(HttpClient client) {
    http = Optional.of(client);
    return this;
  }

  /** Sets the URL of a Kubernetes API server that needs no login. */
  public TestContext withKubernetes(URI server) {
    cluster = Optional.of(server);
    return this;
  }

  /** Sets your fake of AWS. */
  public TestContext withAws(Aws fake) {
    aws = Optional.of(fake);
    return this;
  }

  /** Sets the idempotency token. */
  public TestContext withToken(String value) {
    token = value;
    return this;
  }

  /** Sets {@link #before}, for a test that calls {@code apply} or {@code probe} itself. */
  public TestContext withBefore(Preview preview) {
    before = Optional.of(Json.of(preview.facts()));
    return this;
  }

  /** Returns the English lines that were passed to {@link #progress(String)} of this context. */
  public List<String> progressLines() {
    return List.copyOf(progress);
  }

  /** Returns whether {@link #unchanged} was called on this context. */
  public boolean reportedUnchanged() {
    return unchanged;
  }

  /**
   * Lets {@link Interruptions} lose or delay a request of your own client, which it cannot see
   * otherwise. Call it in your fake, around the work of one request:
   *
   * <pre>{@code
   * public long credit(long amount) throws IOException {
   *   return context.interruptible("credit", () -> balance += amount);
   * }
   * }</pre>
   *
   * @param name the request's name in failure messages
   * @param work what the target does; it can run now, later or never
   * @throws IOException if the request or its answer is lost; a fake server then closes the
   *     connection
   */
  public <T> T interruptible(String name, Supplier<T> work) throws IOException {
    Interrupter active = interrupter;
    return active == null ? work.get() : active.ownRequest(name, work);
  }

  void interruptWith(@Nullable Interrupter active) {
    interrupter = active;
  }

  @Override
  public Map<String, String> settings() {
    return Collections.unmodifiableMap(settings);
  }

  @Override
  public String setting(String name) {
    return given(Optional.ofNullable(settings.get(name)), "withSetting(\"" + name + "\", ...)");
  }

  @Override
  public String secret(String name) {
    String key = name.replaceFirst("^secret:[^/]+/", "");
    return given(Optional.ofNullable(secrets.get(key)), "withSecret(\"" + key + "\", ...)");
  }

  @Override
  public Optional<String> target() {
    return target;
  }

  @Override
  public synchronized HttpClient http() {
    if (http.isEmpty()) {
      http =
          Optional.of(
              HttpClient.newBuilder()
                  .version(HttpClient.Version.HTTP_1_1)
                  .proxy(HttpClient.Builder.NO_PROXY)
                  .build());
    }
    return new InterruptedClient(http.get(), Interrupter.none());
  }

  @Override
  public Kubernetes kubernetes() {
    return new TestKubernetes(given(cluster, "withKubernetes(...)"), http());
  }

  @Override
  public Aws aws() {
    return given(aws, "withAws(...)");
  }

  @Override
  public String token() {
    return token;
  }

  @Override
  public Json before() {
    return given(before, "withBefore(action.preview(input, context))");
  }

  @Override
  public <O> O unchanged(O output) {
    unchanged = true;
    return output;
  }

  /** Always passes. {@link Interruptions} tests what happens if it does not. */
  @Override
  public void fence() {}

  @Override
  public void progress(String line, String lineJa) {
    progress.add(line);
  }

  /** Returns at once, so let your fake advance with each poll rather than with the clock. */
  @Override
  public void sleep(Duration duration) {}

  private static <T> T given(Optional<T> value, String call) {
    return value.orElseThrow(() ->
        new IllegalStateException(
            "The action needs a value that the TestContext lacks. Call " + call + "."));
  }
}
