package dev.tasuki.activities.probe;

import com.google.common.base.Stopwatch;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.catalogue.probe.TcpProbe.Input;
import dev.tasuki.catalogue.probe.TcpProbe.Output;
import java.io.IOException;
import java.time.Duration;

/** Opens a connection and closes it. */
public record TcpProbeHandler(ProbeHosts hosts) implements ReadingHandler<Input, Output> {
  private static final Duration WITHIN = Duration.ofSeconds(5);

  @Override
  public Output read(Input input, Attempt attempt) {
    ProbeHosts.Probed host = hosts.allowed(input.host(), input.port());
    Stopwatch watch = Stopwatch.createStarted();
    try {
      host.sockets(WITHIN).open().close();
      return new Output(true, watch.elapsed().toMillis(), "");
    } catch (IOException e) {
      return new Output(false, watch.elapsed().toMillis(), ProbeText.error(e, ""));
    }
  }
}
