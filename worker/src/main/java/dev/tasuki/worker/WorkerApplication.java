package dev.tasuki.worker;

import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.configuration.ConfigurationWatch;
import dev.tasuki.configuration.LastGoodSettings;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.installation.InternalErrors;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.telemetry.JsonLogs;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.TerminalLanguage;
import io.micronaut.context.ApplicationContext;
import io.micronaut.runtime.server.EmbeddedServer;
import java.io.PrintStream;
import java.net.BindException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The worker: {@code --config FILE}, or {@code TASUKI_CONFIG}. */
public final class WorkerApplication {
  private static final Logger LOG = LoggerFactory.getLogger(WorkerApplication.class);
  private static final String CONFIG = "--config";
  private static final int WRONG_USAGE = 2;
  private static final int UNREACHABLE = 3;

  private WorkerApplication() {}

  public static void main(String[] arguments) {
    serve(arguments, List.of());
  }

  /** Runs a worker that also has these handlers. Only tests pass any; teams write plug-ins. */
  public static void serve(String[] arguments, List<? extends ActionHandler<?, ?>> handlers) {
    TestHandlers more = new TestHandlers(List.copyOf(handlers));
    InternalErrors.exitOnUncaught(System.err);
    int code = run(arguments, new TreeMap<>(System.getenv()), System.err, more);
    if (code != 0) {
      System.exit(code);
    }
  }

  /** Starts, and returns 0 while the worker goes on; or an exit code, with the reason told. */
  static int run(String[] arguments, SortedMap<String, String> environment, PrintStream err) {
    return run(arguments, environment, err, TestHandlers.NONE);
  }

  private static int run(
      String[] arguments,
      SortedMap<String, String> environment,
      PrintStream err,
      TestHandlers more) {
    Optional<Path> file = file(arguments, environment);
    if (file.isEmpty()) {
      err.println(
          "tasuki worker: no configuration; write --config FILE, or set TASUKI_CONFIG"
              + " (docs/reference/configuration.md)");
      return WRONG_USAGE;
    }
    Loaded loaded =
        LastGoodSettings.orFile(file.get(), environment, InstantSource.system().instant());
    err.print(loaded.text(TerminalLanguage.of(environment)));
    if (loaded.configuration().isEmpty()) {
      return WRONG_USAGE;
    }
    Verifier verifier;
    try {
      verifier = loaded.configuration().get().keys().verifier();
    } catch (RunbookException e) {
      err.println("tasuki worker: " + e.error().id() + ": " + e.getMessage());
      return WRONG_USAGE;
    }
    if (loaded.configuration().get().telemetry().jsonLogs()) {
      JsonLogs.use(LoggerFactory.getILoggerFactory(), "tasuki-worker");
    }
    Masks.useOwnPatterns(loaded.configuration().get().maskedPatterns());
    TasukiConfiguration configuration = loaded.configuration().get();
    ApplicationContext context;
    try {
      context = assemble(configuration, Secrets.ofThisProcess(), verifier, more);
    } catch (RuntimeException e) {
      return report(configuration, e, err);
    }
    new ConfigurationWatch(file.get(), environment, configuration.live(), InstantSource.system())
        .begin(LOG::warn, LOG::error);
    Runtime.getRuntime().addShutdownHook(new Thread(context::close, "tasuki-shutdown"));
    return 0;
  }

  private static Optional<Path> file(String[] arguments, Map<String, String> environment) {
    if (arguments.length == 2 && arguments[0].equals(CONFIG)) {
      return Optional.of(Path.of(arguments[1]));
    }
    if (arguments.length == 1 && arguments[0].startsWith(CONFIG + "=")) {
      return Optional.of(Path.of(arguments[0].substring(CONFIG.length() + 1)));
    }
    return arguments.length == 0
        ? Optional.ofNullable(environment.get("TASUKI_CONFIG")).map(Path::of)
        : Optional.empty();
  }

  /** A running worker; empty, with the reason told, if it cannot listen or be put together. */
  public static Optional<ApplicationContext> start(
      TasukiConfiguration configuration, Secrets secrets, Verifier verifier, PrintStream err) {
    try {
      return Optional.of(assemble(configuration, secrets, verifier, TestHandlers.NONE));
    } catch (RuntimeException e) {
      var _ = report(configuration, e, err);
      return Optional.empty();
    }
  }

  private static ApplicationContext assemble(
      TasukiConfiguration configuration, Secrets secrets, Verifier verifier, TestHandlers more) {
    ApplicationContext context =
        ApplicationContext.builder()
            .deduceEnvironment(false)
            .environmentPropertySource(false)
            .banner(false)
            .properties(
                Map.of(
                    "micronaut.application.name",
                    "tasuki-worker",
                    "micronaut.server.host",
                    configuration.worker().host(),
                    "micronaut.server.port",
                    configuration.worker().managementPort(),
                    "endpoints.all.enabled",
                    false))
            .build();
    context.registerSingleton(TasukiConfiguration.class, configuration);
    context.registerSingleton(Secrets.class, secrets);
    context.registerSingleton(Verifier.class, verifier);
    context.registerSingleton(TestHandlers.class, more);
    try {
      context.start();
      context.getBean(EmbeddedServer.class).start();
      return context;
    } catch (RuntimeException e) {
      context.close();
      throw e;
    }
  }

  /** Says why the worker could not start, and returns the exit code. */
  private static int report(
      TasukiConfiguration configuration, RuntimeException failure, PrintStream err) {
    Optional<String> reason = knownReason(configuration, failure);
    err.println(
        "tasuki worker: "
            + reason.orElseGet(
                () -> RunbookError.INTERNAL_ERROR.id() + ": " + failure.getMessage()));
    return reason.isPresent() ? UNREACHABLE : InternalErrors.EXIT_CODE;
  }

  private static Optional<String> knownReason(
      TasukiConfiguration configuration, RuntimeException failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof RunbookException known) {
        return Optional.of(known.error().id() + ": " + known.getMessage());
      }
      if (cause instanceof BindException) {
        return Optional.of(
            "%s: port %d of %s is taken; free it, or set worker.management-port"
                .formatted(
                    RunbookError.PORT_TAKEN.id(),
                    configuration.worker().managementPort(),
                    configuration.worker().host()));
      }
    }
    return Optional.empty();
  }
}
