package dev.tasuki.starter.doctor;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.installation.InternalErrors;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.values.message.TerminalLanguage;
import dev.tasuki.workflows.namespace.Namespace;
import dev.tasuki.workflows.namespace.NamespaceSetup;
import dev.tasuki.workflows.namespace.connection.TemporalConnection;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Prepares the Temporal namespace for runs. Argument: {@code CONFIGURATION}. Exits with 0 if it is
 * ready, or 1 if manual action is needed.
 */
public final class NamespaceSetupApplication {
  private static final int WRONG = 2;

  private NamespaceSetupApplication() {}

  public static void main(String[] arguments) {
    InternalErrors.exitOnUncaught(System.err);
    System.setProperty("logback.configurationFile", "dev/tasuki/protocol/doctor/logback.xml");
    TreeMap<String, String> environment = new TreeMap<>(System.getenv());
    Optional<TasukiConfiguration> configuration =
        ConfigurationReader.read(Path.of(arguments[0]), environment).configuration();
    if (configuration.isEmpty()) {
      // The command line has read the same file, and told what is wrong with it.
      System.exit(WRONG);
      return;
    }
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    WorkflowServiceStubs temporal =
        TemporalConnection.open(configuration.get(), Secrets.ofThisProcess());
    boolean there =
        new NamespaceSetup(
                new Namespace(temporal, configuration.get().temporal()),
                TerminalLanguage.of(environment),
                out::println)
            .run();
    temporal.shutdownNow();
    System.exit(there ? 0 : 1);
  }
}
