package dev.tasuki.e2e.console;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.starter.StarterServer;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.library.StartableRunbook;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A real starter in this JVM, without runbooks. All of them have the same keys. */
final class ConsoleStarter implements AutoCloseable {
  private static final SigningKeys KEYS = SigningKeys.make("starter-1");

  private final StarterServer server;

  private record NoRunbooks(boolean loaded, List<StartableRunbook> all) implements Runbooks {
    @Override
    public Optional<StartableRunbook> find(String id) {
      return Optional.empty();
    }
  }

  /** In the text, {@code OWN_URL} stands for its address. */
  ConsoleStarter(Path folder, Clock clock, String text) throws IOException {
    int port = Ports.free();
    String rest =
        """
        starter: { port: %d, management-port: %d }
        keys:
          signing: { id: starter-1, key: "env:STARTER_KEY" }
          verifying: [{ id: starter-1, public: "%s" }]
        """
            .formatted(port, Ports.free(), KEYS.publicText());
    Path file =
        Files.writeString(
            folder.resolve(port + ".yml"),
            text.replace("OWN_URL", "http://127.0.0.1:" + port) + rest);
    var read = ConfigurationReader.read(file, new TreeMap<>());
    server =
        StarterServer.start(
            read.configuration().orElseThrow(() -> new AssertionError(read.problems())),
            Secrets.of(
                Map.of(
                    "STARTER_KEY", KEYS.privateText(), "CLIENT_SECRET", CodeFlowProvider.SECRET)),
            new NoRunbooks(true, List.of()),
            clock);
  }

  String url() {
    return "http://127.0.0.1:" + server.port();
  }

  @Override
  public void close() {
    server.close();
  }
}
