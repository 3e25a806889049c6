package dev.tasuki.activities.kubernetes.container;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.catalogue.kubernetes.RunJob;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** One Job of a tool with arguments that a handler has chosen, on the terms of every other Job. */
public final class ToolJob {
  private static final long CPU_MILLIS = 100;
  private static final long MEMORY_MIB = 256;

  private final RunJobHandler jobs;

  public ToolJob(KubernetesClients clients, PodWorks works) {
    this.jobs = new RunJobHandler(clients, works, InstantSource.system());
  }

  /** The image, namespace, service account and timeout of a tool's Job. */
  public record Place(String image, String namespace, String serviceAccount, Duration within) {}

  /**
   * Prepares to run it and to wait for its end.
   *
   * @param effect says to approvers what it is for
   * @param reading gets how it ended, whatever its exit code
   */
  public <O> Prepared<O> prepare(
      Place place,
      List<String> args,
      Text effect,
      Attempt attempt,
      Function<RunJob.Output, O> reading) {
    return jobs.prepare(input(place, args), attempt, List.of(effect), reading);
  }

  /** For a tool that changes something: the run asks {@link #confirmEnded} before any undo. */
  public void noteRunning(String namespace, Attempt attempt) {
    StepJob.noteRunning(attempt, namespace);
  }

  public void confirmEnded(String namespace, Attempt attempt) {
    StepJob.confirmEnded(jobs.clients(), attempt, namespace);
  }

  private static RunJob.Input input(Place place, List<String> args) {
    return new RunJob.Input(
        place.image(),
        place.namespace(),
        args,
        place.serviceAccount(),
        place.within(),
        CPU_MILLIS,
        MEMORY_MIB);
  }

  /**
   * The JSON documents that a tool has written, one after the other; tools write warnings before
   * them, all into one log.
   */
  public static List<JsonNode> json(String text) {
    for (String opening : List.of("\n[", "\n{")) {
      int at = ("\n" + text).indexOf(opening);
      if (at >= 0) {
        List<JsonNode> documents = documents(text.substring(at));
        if (!documents.isEmpty()) {
          return documents;
        }
      }
    }
    return List.of();
  }

  /** Returns the JSON documents that precede the first text that is not JSON. */
  private static List<JsonNode> documents(String text) {
    List<JsonNode> documents = new ArrayList<>();
    try (JsonParser parser = Json.mapper().createParser(text)) {
      while (parser.nextToken() != null) {
        documents.add(parser.readValueAsTree());
      }
    } catch (IOException e) {
      // What is no JSON is told as text, and the tool's exit code says whether it came to its end.
      return documents;
    }
    return documents;
  }
}
