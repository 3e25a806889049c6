package dev.tasuki.sdk.testing;

import dev.tasuki.sdk.Action;
import dev.tasuki.sdk.Context;
import dev.tasuki.sdk.Json;
import dev.tasuki.sdk.testing.Interruption.Kind;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** The context of one call under test. It refuses what a worker refuses. */
final class InterruptedContext implements Context {
  private final TestContext given;
  private final TestedChange<?, ?> change;
  private final Optional<Json> before;
  private final boolean applying;
  private final Interrupter interrupter;
  private Duration slept = Duration.ZERO;
  private volatile boolean unchanged;

  InterruptedContext(
      TestedChange<?, ?> change, Optional<Json> before, boolean applying, Interrupter interrupter) {
    this.given = change.context();
    this.change = change;
    this.before = before;
    this.applying = applying;
    this.interrupter = interrupter;
  }

  boolean reportedUnchanged() {
    return unchanged;
  }

  Interrupter interrupter() {
    return interrupter;
  }

  @Override
  public Map<String, String> settings() {
    return given.settings();
  }

  @Override
  public String setting(String name) {
    return given.setting(name);
  }

  @Override
  public String secret(String name) {
    return given.secret(name);
  }

  @Override
  public Optional<String> target() {
    return given.target();
  }

  @Override
  public HttpClient http() {
    return new InterruptedClient(given.http(), interrupter);
  }

  @Override
  public Kubernetes kubernetes() {
    if (change.declared().target() != Action.Target.CLUSTER) {
      throw new IllegalStateException(
          "kubernetes() needs target = Action.Target.CLUSTER in @Action.");
    }
    return new TestKubernetes(given.kubernetes().server(), http());
  }

  @Override
  public Aws aws() {
    if (change.declared().target() == Action.Target.NONE) {
      throw new IllegalStateException("aws() needs target = Action.Target.ACCOUNT in @Action.");
    }
    return new InterruptedAws(given.aws(), interrupter, applying);
  }

  @Override
  public String token() {
    return change.token();
  }

  @Override
  public Json before() {
    return before.orElseThrow(
        () -> new IllegalStateException("before() is not available in a preview."));
  }

  @Override
  public <O> O unchanged(O output) {
    unchanged = true;
    return output;
  }

  @Override
  public void fence() {
    if (!applying) {
      throw new IllegalStateException(
          "Only apply may call fence(), because only it may change something.");
    }
    interrupter.pass("fence()", Kind.KILLED_BEFORE, Kind.STOPPED);
  }

  @Override
  public void progress(String line, String lineJa) {
    interrupter.pass("progress(\"" + line + "\")", Kind.KILLED_BEFORE);
  }

  @Override
  public synchronized void sleep(Duration duration) {
    interrupter.pass("sleep()", Kind.KILLED_BEFORE, Kind.STOPPED);
    interrupter.elapse(duration);
    slept = slept.plus(duration);
    if (slept.compareTo(change.time(Action::timeout)) > 0) {
      throw interrupter.kill(
          "The action waits for longer than its timeout of " + change.declared().timeout() + ".");
    }
  }
}
