package dev.tasuki.sdk.testing;

import dev.tasuki.sdk.Context;
import dev.tasuki.sdk.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;

/** Sends each call to the author's fake of AWS through an {@link Interrupter}. */
record InterruptedAws(Context.Aws fake, Interrupter interrupter, boolean applying)
    implements Context.Aws {
  @Override
  public String region() {
    return fake.region();
  }

  @Override
  public Context.Aws inRegion(String region) {
    return new InterruptedAws(fake.inRegion(region), interrupter, applying);
  }

  @Override
  public Json read(String service, String operation, Map<String, ?> parameters) {
    return call(service + ":" + operation, false, () -> fake.read(service, operation, parameters));
  }

  @Override
  public Json readAll(String service, String operation, Map<String, ?> parameters, int limit) {
    return call(
        service + ":" + operation,
        false,
        () -> fake.readAll(service, operation, parameters, limit));
  }

  @Override
  public Json change(String service, String operation, Map<String, ?> parameters) {
    if (!applying) {
      throw new IllegalStateException("Only apply may call aws().change.");
    }
    return call(service + ":" + operation, true, () -> fake.change(service, operation, parameters));
  }

  @Override
  public void check(String service, String operation, Map<String, ?> parameters) {
    fake.check(service, operation, parameters);
  }

  @Override
  public Context.AwsCredentials credentials() {
    return fake.credentials();
  }

  private Json call(String point, boolean changes, Interrupter.Exchange<Json> exchange) {
    try {
      return interrupter.request(point, changes, exchange, Optional.empty());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
