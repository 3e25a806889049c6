package dev.tasuki.worker.diagnosis;

import static dev.tasuki.worker.diagnosis.DiagnoseFailure.NOT_READ;
import static dev.tasuki.worker.diagnosis.DiagnoseFailure.WRONG_INPUT;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.tasuki.activities.diagnosis.ClusterSurvey;
import dev.tasuki.activities.diagnosis.Gatherer;
import dev.tasuki.activities.diagnosis.metrics.MetricSources;
import dev.tasuki.activities.kubernetes.access.KubernetesFailures;
import dev.tasuki.activities.kubernetes.access.UserKubeconfig;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.configuration.installation.ClassArchive;
import dev.tasuki.configuration.installation.DiagnoseRequest;
import dev.tasuki.configuration.installation.InternalErrors;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.diagnosis.Diagnoser;
import dev.tasuki.diagnosis.errors.ErrorTable;
import dev.tasuki.diagnosis.metrics.MetricTable;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.TerminalLanguage;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.time.LoadAwareDeadline;
import dev.tasuki.values.time.ProgressLines;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Gathers or reads a snapshot and prints its diagnosis. The one argument is a {@link
 * DiagnoseRequest}, and the exit code is that of the command.
 */
public final class DiagnoseApplication {
  private static final Duration RECENT = Duration.ofHours(2);
  private static final Duration FOR_TIMEOUTS = Duration.ofSeconds(20);

  /** No further namespace of a whole cluster is begun after this time. */
  private static final Duration FOR_ALL = Duration.ofSeconds(12);

  private static final int NO_CAUSE = 0;
  private static final int CAUSE_FOUND = 1;

  /** The machine-readable output. */
  private record Answer(
      String namespace, String of, Instant at, @JsonUnwrapped Diagnose.Output diagnosis) {}

  private final Map<String, String> environment;
  private final Locale language;
  private final PrintWriter out;
  private final PrintWriter err;
  private final Duration forTimeouts;

  /**
   * For one command.
   *
   * @param forTimeouts how long requests that time out are tried again
   */
  DiagnoseApplication(
      Map<String, String> environment, PrintWriter out, PrintWriter err, Duration forTimeouts) {
    this.forTimeouts = forTimeouts;
    this.environment = environment;
    this.language = TerminalLanguage.of(environment);
    this.out = out;
    this.err = err;
  }

  public static void main(String[] arguments) {
    InternalErrors.exitOnUncaught(System.err);
    System.setProperty("logback.configurationFile", "dev/tasuki/protocol/doctor/logback.xml");
    // The tables are read while the client connects.
    Thread.ofPlatform().daemon().start(ErrorTable::shipped);
    Thread.ofPlatform().daemon().start(MetricTable::shipped);
    int code =
        new DiagnoseApplication(
                System.getenv(),
                new PrintWriter(System.out, true, StandardCharsets.UTF_8),
                new PrintWriter(System.err, true, StandardCharsets.UTF_8),
                FOR_TIMEOUTS)
            .run(Json.read(arguments[0], DiagnoseRequest.class));
    if (code == NO_CAUSE || code == CAUSE_FOUND) {
      ClassArchive.confirm();
    }
    System.exit(code);
  }

  int run(DiagnoseRequest request) {
    try {
      return diagnose(request);
    } catch (DiagnoseFailure e) {
      return complain(String.valueOf(e.getMessage()), e.code());
    } catch (RunbookException e) {
      return complain(e.text().in(language), NOT_READ);
    } catch (RuntimeException | OutOfMemoryError e) {
      // The message is left out, because it may quote the cluster's objects.
      if (environment.containsKey("TASUKI_DEBUG")) {
        e.printStackTrace(err);
      }
      return complain(
          Text.of("diagnose.failed", e.getClass().getSimpleName()).in(language),
          InternalErrors.EXIT_CODE);
    }
  }

  private int complain(String message, int code) {
    err.println("tasuki: " + TerminalText.line(message, 2_000));
    return code;
  }

  private int diagnose(DiagnoseRequest request) {
    Masks.useOwnPatterns(request.masks());
    Optional<SnapshotFile> file =
        request.snapshot().map(name -> new SnapshotFile(Path.of(name), language));
    if (request.all()) {
      return diagnoseAll(request);
    }
    if (request.namespace().isEmpty()) {
      SnapshotFile stored = file.orElseThrow();
      return answer(
          stored.read(), Text.of("diagnose.source.file", stored.file()).in(language), request);
    }
    UserKubeconfig kubeconfig =
        new UserKubeconfig(request.kubeconfig().map(Path::of), request.context(), environment);
    Snapshot snapshot =
        gather(
            kubeconfig,
            new Diagnose.Input(request.namespace().get(), request.of(), RECENT),
            request);
    if (file.isPresent()) {
      file.get().write(snapshot);
      err.println(Text.of("diagnose.snapshot.written", file.get().file()).in(language));
    }
    return answer(
        snapshot, Text.of("diagnose.source.context", kubeconfig.context()).in(language), request);
  }

  private int diagnoseAll(DiagnoseRequest request) {
    UserKubeconfig kubeconfig =
        new UserKubeconfig(request.kubeconfig().map(Path::of), request.context(), environment);
    ClusterDiagnosis found =
        read(
            kubeconfig,
            "",
            request,
            (client, gatherer) -> {
              Instant end = Instant.now().plus(FOR_ALL);
              ClusterSurvey survey = ClusterSurvey.of(client, InstantSource.system());
              return ClusterDiagnosis.of(
                  survey,
                  request.fixes(),
                  name -> gatherer.gather(new Diagnose.Input(name, "", RECENT)),
                  () -> Instant.now().isAfter(end));
            });
    out.print(
        request.json()
            ? Json.write(found) + "\n"
            : new ClusterDiagnosisText(language, new NoMetrics(request.prometheus()))
                .write(
                    found, Text.of("diagnose.source.context", kubeconfig.context()).in(language)));
    out.flush();
    if (found.isBroken()) {
      return CAUSE_FOUND;
    }
    return found.unread().isEmpty() ? NO_CAUSE : NOT_READ;
  }

  private Snapshot gather(
      UserKubeconfig kubeconfig, Diagnose.Input input, DiagnoseRequest request) {
    return read(
        kubeconfig,
        input.namespace(),
        request,
        (_, gatherer) -> gatherer.gather(input, LoadAwareDeadline.after(forTimeouts)));
  }

  /**
   * Connects, and shows the progress of the reads.
   *
   * @param namespace empty for all
   */
  private <T> T read(
      UserKubeconfig kubeconfig,
      String namespace,
      DiagnoseRequest request,
      BiFunction<KubernetesClient, Gatherer, T> reads) {
    try (KubernetesClient client = kubeconfig.connect();
        UsersArgoCd argo = UsersArgoCd.connect(kubeconfig.context(), request, environment)) {
      Gatherer gatherer =
          new Gatherer(
              client,
              argo.search(client),
              InstantSource.system(),
              MetricSources.named(
                  request.prometheus(), request.labels(), client, environment, language));
      try (ProgressLines _ =
          new ProgressLines(seconds -> {
            // A program that reads the JSON may have merged both streams.
            if (!request.json()) {
              err.println(
                  "tasuki: "
                      + Text.of(
                              "diagnose.progress",
                              kubeconfig.server(),
                              seconds,
                              gatherer.answered())
                          .in(language));
            }
          })) {
        requireAnswer(client, namespace);
        return reads.apply(client, gatherer);
      }
    } catch (KubernetesClientException e) {
      throw new DiagnoseFailure(NOT_READ, refusal(kubeconfig, namespace, e));
    }
  }

  /**
   * A refusal shows after one request. On a busy machine the first TLS handshake of a new JVM alone
   * may take longer than a request may, so a time-out is tried again.
   */
  private void requireAnswer(KubernetesClient client, String namespace) {
    LoadAwareDeadline deadline = LoadAwareDeadline.after(forTimeouts);
    for (int tries = 1; ; tries++) {
      try {
        client.raw(
            "/api/v1/namespaces"
                + (namespace.isEmpty() ? "" : "/" + namespace + "/pods")
                + "?limit=1");
        return;
      } catch (KubernetesClientException e) {
        if (!CauseText.isTimeout(e) || (tries > 1 && deadline.hasPassed())) {
          throw e;
        }
      }
    }
  }

  private String refusal(UserKubeconfig kubeconfig, String namespace, KubernetesClientException e) {
    String context = kubeconfig.context();
    if (e.getCode() <= 0) {
      String why = CauseText.of(e).in(language);
      return Text.of(
                  CauseText.isTimeout(e) ? "diagnose.timed-out" : "diagnose.unreachable",
                  kubeconfig.server(),
                  context,
                  why)
              .in(language)
          + Outbound.of(environment)
              .proxyFor(URI.create(kubeconfig.server()))
              .map(proxy -> " " + Text.of("diagnose.unreachable.proxy", proxy).in(language))
              .orElse("");
    }
    return switch (e.getCode()) {
      case 401 -> Text.of("diagnose.unauthorized", kubeconfig.server(), context).in(language);
      case 403 ->
          Text.of(
                  namespace.isEmpty() ? "diagnose.all.denied" : "diagnose.denied",
                  context,
                  namespace,
                  KubernetesFailures.text(e))
              .in(language);
      default ->
          Text.of("diagnose.answered", kubeconfig.server(), e.getCode(), KubernetesFailures.text(e))
              .in(language);
    };
  }

  private int answer(Snapshot snapshot, String source, DiagnoseRequest request) {
    Diagnose.Input asked = snapshot.asked();
    Cluster cluster = new Cluster(snapshot);
    if (cluster.lacks("Namespace", "", asked.namespace())) {
      throw new DiagnoseFailure(
          WRONG_INPUT, Text.of("diagnose.no-namespace", asked.namespace(), source).in(language));
    }
    Diagnose.Output found = Diagnoser.of(snapshot, request.fixes());
    String[] named = asked.of().split("/", 2);
    boolean gone = named.length == 2 && cluster.lacks(named[0], asked.namespace(), named[1]);
    if (gone && found.causes().isEmpty() && found.workload().isEmpty()) {
      throw new DiagnoseFailure(
          WRONG_INPUT,
          Text.of("diagnose.no-object", asked.of(), asked.namespace(), source).in(language));
    }
    out.print(
        request.json()
            ? Json.write(new Answer(asked.namespace(), asked.of(), snapshot.at(), found)) + "\n"
            : new DiagnosisText(
                    language, ZoneId.systemDefault(), snapshot, new NoMetrics(request.prometheus()))
                .write(found, source, gone));
    out.flush();
    if (!found.causes().isEmpty() || found.harmed()) {
      return CAUSE_FOUND;
    }
    return snapshot.unread().isEmpty() ? NO_CAUSE : NOT_READ;
  }
}
