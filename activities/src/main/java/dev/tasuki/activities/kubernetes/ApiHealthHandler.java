package dev.tasuki.activities.kubernetes;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.kubernetes.ApiHealth;
import dev.tasuki.catalogue.kubernetes.ApiHealth.Input;
import dev.tasuki.catalogue.kubernetes.ApiHealth.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Asks an API server how it is; that it does not answer is an answer. */
public record ApiHealthHandler(KubernetesClients clients, LongSupplier nanos)
    implements ReadingHandler<Input, Output> {
  private static final int CHECKS = 50;
  private static final Pattern FAILED = Pattern.compile("(?m)^\\[-]([^\\s]{1,200})");
  private static final Pattern MINOR = Pattern.compile("v[0-9]{1,4}\\.([0-9]{1,6}).*");

  private record Answer(int code, String body, long millis) {}

  @Override
  public Output read(Input input, Attempt attempt) {
    KubernetesClient client = clients.reading(attempt.call());
    long began = nanos.getAsLong();
    Optional<Answer> answer = ask(client, path(input) + "?verbose", attempt.readAttempt() == 1);
    if (answer.isEmpty()) {
      long millis = TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - began);
      return new Output(false, false, List.of(), "", 0, millis);
    }
    Answer said = answer.get();
    if (said.code() == HttpURLConnection.HTTP_UNAUTHORIZED
        || said.code() == HttpURLConnection.HTTP_FORBIDDEN) {
      throw new RunbookException(
          RunbookError.TARGET_DENIED,
          Text.of("health.denied", attempt.call().target().name(), said.code(), path(input)));
    }
    boolean ok = said.code() == HttpURLConnection.HTTP_OK;
    String version =
        ask(client, "/version", false)
            .filter(one -> one.code() == HttpURLConnection.HTTP_OK)
            .map(one -> Tree.text(Json.read(one.body(), TreeMap.class), "gitVersion"))
            .orElse("");
    return new Output(
        ok, true, failed(said), FlatFields.text(version, 64), minor(version), said.millis());
  }

  private static String path(Input input) {
    return switch (input.endpoint()) {
      case READYZ -> "/readyz";
      case LIVEZ -> "/livez";
    };
  }

  private static List<String> failed(Answer answer) {
    if (answer.code() == HttpURLConnection.HTTP_OK) {
      return List.of();
    }
    List<String> checks =
        FAILED
            .matcher(answer.body())
            .results()
            .map((MatchResult one) -> one.group(1))
            .limit(CHECKS)
            .toList();
    return checks.isEmpty() ? List.of("it answered " + answer.code()) : checks;
  }

  private static long minor(String version) {
    var matcher = MINOR.matcher(version);
    return matcher.matches() ? Long.parseLong(matcher.group(1)) : 0;
  }

  private Optional<Answer> ask(KubernetesClient client, String path, boolean repeatsAfterTimeout) {
    long began = nanos.getAsLong();
    URI uri = URI.create(client.getMasterUrl().toString().replaceAll("/+$", "") + path);
    try {
      HttpResponse<String> response =
          client
              .getHttpClient()
              .sendAsync(
                  client.getHttpClient().newHttpRequestBuilder().uri(uri).build(), String.class)
              .get(ApiHealth.CONTRACT.timing().request().toMillis() / 2, TimeUnit.MILLISECONDS);
      String body = response.body();
      return Optional.of(
          new Answer(
              response.code(),
              body == null ? "" : body,
              TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - began)));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RunbookException(RunbookError.CANCELLED, Text.of("api-health.interrupted", path));
    } catch (ExecutionException | TimeoutException e) {
      if (repeatsAfterTimeout && CauseText.isTimeout(e)) {
        // A busy worker can be too slow for its own first connection, so one timeout proves
        // nothing.
        throw new RunbookException(
            RunbookError.TARGET_TRANSIENT, Text.of("diagnosis.timed-out", uri.getPath()), e);
      }
      // No answer is what was asked about.
      return Optional.empty();
    }
  }
}
