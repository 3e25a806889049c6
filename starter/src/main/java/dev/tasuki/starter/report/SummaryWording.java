package dev.tasuki.starter.report;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.tasuki.configuration.incident.IncidentSettings.SummaryModel;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.incidents.text.IncidentText;
import dev.tasuki.incidents.text.IncidentText.Section;
import dev.tasuki.incidents.text.Wording;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.CauseText;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Has a model word a summary. Its text is put above the summary under a label, and nowhere else: no
 * log, run or decision ever reads it. Whatever goes wrong, the summary itself is given.
 */
public final class SummaryWording {
  private static final Duration ANSWER = Duration.ofSeconds(25);
  private static final long LARGEST_BYTES = 200_000;
  private static final int LINES = 12;
  private static final int LINE = 600;
  private static final Pattern REFERENCE = Pattern.compile("#([0-9]+)");
  private static final Pattern NUMBERED = Pattern.compile("#([0-9]+)[)）]$");

  private final Optional<SummaryModel> model;
  private final Function<SecretReference, String> secrets;
  private final Outbound outbound;

  public SummaryWording(
      Optional<SummaryModel> model, Function<SecretReference, String> secrets, Outbound outbound) {
    this.outbound = outbound;
    this.model = model;
    this.secrets = secrets;
  }

  /** The summary, under the model's wording or under the reason why there is none. */
  public IncidentText worded(IncidentText summary, boolean restricted, Wording words) {
    Section first =
        model.isEmpty() || restricted
            ? without(words, restricted ? "restricted" : "none", "")
            : ask(model.get(), summary, words);
    return new IncidentText(
        summary.headline(), Stream.concat(Stream.of(first), summary.sections().stream()).toList());
  }

  private Section ask(SummaryModel asked, IncidentText summary, Wording words) {
    HttpClient http = outbound.http(ANSWER);
    try {
      // The timeout of a request ends with the headers; this one holds for the body too.
      HttpResponse<String> answer =
          http.sendAsync(
                  request(asked, summary, words),
                  HttpResponse.BodyHandlers.limiting(
                      HttpResponse.BodyHandlers.ofString(), LARGEST_BYTES))
              .get(ANSWER.toSeconds(), TimeUnit.SECONDS);
      if (answer.statusCode() != 200) {
        return without(words, "failed", "HTTP " + answer.statusCode());
      }
      List<String> lines =
          Json.mapper()
              .readTree(answer.body())
              .at("/choices/0/message/content")
              .asText()
              .lines()
              .map(line -> TerminalText.line(line, LINE))
              .filter(line -> !line.isEmpty())
              .limit(LINES)
              .toList();
      return restsOn(summary, lines)
          ? new Section(words.text("incidents.summary.worded", asked.name()), lines)
          : without(words, "unfounded", "");
    } catch (RunbookException e) {
      return without(words, "failed", e.error().id());
    } catch (ExecutionException
        | TimeoutException
        | JsonProcessingException
        | IllegalArgumentException e) {
      // Only the kind is told: a message may quote the token or the answer.
      return without(words, "failed", CauseText.of(e).english());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the starter is being stopped", e);
    } finally {
      http.shutdownNow();
    }
  }

  private HttpRequest request(SummaryModel asked, IncidentText summary, Wording words) {
    Map<String, Object> body =
        Map.of(
            "model", asked.name(),
            "messages",
                List.of(
                    Map.of("role", "system", "content", words.text("incidents.summary.prompt")),
                    Map.of("role", "user", "content", summary.plain())));
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(asked.api() + "/chat/completions"))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(Json.write(body)));
    asked
        .token()
        .ifPresent(token -> request.header("Authorization", "Bearer " + secrets.apply(token)));
    return request.build();
  }

  /** Whether every line cites an entry, and cites only entries that the model was given. */
  private static boolean restsOn(IncidentText summary, List<String> lines) {
    Set<String> given =
        summary.sections().stream()
            .flatMap(section -> section.lines().stream())
            .flatMap(line -> numbers(NUMBERED, line).stream())
            .collect(Collectors.toSet());
    return !lines.isEmpty()
        && lines.stream()
            .map(line -> numbers(REFERENCE, line))
            .allMatch(cited -> !cited.isEmpty() && given.containsAll(cited));
  }

  private static List<String> numbers(Pattern pattern, String line) {
    return pattern.matcher(line).results().map(found -> found.group(1)).toList();
  }

  private static Section without(Wording words, String why, String detail) {
    return words.section(
        "incidents.summary.unworded",
        Stream.of(words.text("incidents.summary.unworded." + why, detail)));
  }
}
